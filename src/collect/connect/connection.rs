//! A connection to a cluster: everything that is prepared before the first request. [`Contexts`] makes the
//! connections to many clusters of one kubeconfig.

use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use kube::Client;
use rustls::pki_types::UnixTime;
use tokio::runtime::Runtime;

use super::address::{Address, Login};
use super::client::{Clients, Prepared};
use super::console::Console;
use super::credentials::{self, Credentials};
use super::endpoint::Endpoint;
use super::error::ConnectError;
use super::exec::{ClusterInfo, PluginRuns};
use super::hidden::{self, HiddenCluster};
use super::options::{ConnectOptions, ReadLimits, Shared};
use super::settings::Settings;
use super::{in_cluster, proxy, tls};
use crate::collect::cap::Cap;
use crate::collect::kubeconfig::{Kubeconfig, UserEntry};
use crate::collect::masking::Masker;
use crate::run_flags::RunFlags;

/// A prepared client and its runtime.
pub struct Connection {
    pub(crate) runtime: Runtime,
    /// The client that the reads share, and the factory for more clients.
    pub(crate) client: Client,
    pub(crate) clients: Clients,
    pub(crate) console: Arc<Console>,
    pub(crate) limits: ReadLimits,
    /// The part of `--cluster-timeout` that is already used. The time of a prompt does not count.
    pub(crate) spent: Duration,
    pub(crate) address: Address,
    pub(crate) context: Option<String>,
    /// The name of its cluster in the kubeconfig.
    pub(crate) cluster_entry: Option<String>,
    /// The cluster or address that a flag has put in place of the context's.
    pub(crate) elsewhere: Option<String>,
    /// The connection flags, for the commands in a report.
    pub(crate) flags: RunFlags,
    /// When the credential of a plugin expires.
    pub(crate) expires: Option<jiff::Timestamp>,
}

impl Connection {
    /// Reads the kubeconfig, runs the exec plugin if there is one, and prepares the client. Makes no request.
    pub fn open(options: &ConnectOptions) -> Result<Self, ConnectError> {
        Self::open_with(options, Console::stderr(options.verbosity))
    }

    /// The same, with another place than standard error for warnings and requests.
    pub fn open_with(
        options: &ConnectOptions,
        console: impl Into<Arc<Console>>,
    ) -> Result<Self, ConnectError> {
        Self::open_at(options, console.into(), &mut None)
    }

    /// The same for a run that connects again and again. The first call sets `first`, and later ones must lead there.
    pub(crate) fn open_at(
        options: &ConnectOptions,
        console: Arc<Console>,
        first: &mut Option<Endpoint>,
    ) -> Result<Self, ConnectError> {
        let begun = Instant::now();
        let options = options.clone().given();
        let limits = ReadLimits::new(options.request_timeout.as_deref(), &options.shared)?;
        let settings = settings(&options, &console)?;
        let address = address(&settings, &options)?;
        let cluster = &settings.cluster;
        let proxy = proxy::choose(&address, cluster.proxy_url.as_deref(), |name| {
            std::env::var(name).ok()
        })?;
        let logins = [
            &address.login,
            &proxy.as_ref().and_then(|proxy| proxy.login.clone()),
        ]
        .map(Clone::clone);
        console.add_secrets(logins.iter().flatten().flat_map(Login::secrets));
        let authority = tls::load(
            "the certificate authority",
            cluster.certificate_authority.as_deref(),
            cluster.certificate_authority_data.as_deref(),
        )?;
        let endpoint = Endpoint {
            address: address.clone(),
            authority: authority.as_deref().map(tls::bundle),
        };
        first.get_or_insert_with(|| endpoint.clone()).check(&endpoint)?;
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build()
            .map_err(ConnectError::Runtime)?;
        let info = || ClusterInfo::new(cluster, authority.as_deref());
        let gathered = credentials(&settings, &address, &options, &console, info);
        let credentials = runtime.block_on(interruptible(gathered))?;
        console.add_secrets(credentials.secrets.iter().cloned());
        let clients = Clients::new(&Prepared {
            settings: &settings,
            address: &address,
            proxy: proxy.as_ref(),
            authority: authority.as_deref(),
            credentials: &credentials,
        })?;
        let client = {
            let _guard = runtime.enter();
            clients.client()?
        };
        let counts = options.shared.longest.is_some() && !credentials.is_prompted;
        Ok(Self {
            client,
            runtime,
            clients,
            console,
            spent: if counts { begun.elapsed() } else { Duration::ZERO },
            limits,
            address,
            context: settings.context,
            cluster_entry: settings.cluster_name,
            elsewhere: settings.elsewhere,
            flags: options.run_flags(),
            expires: credentials.expires,
        })
    }

    /// The name of the context in use.
    pub fn context(&self) -> Option<&str> {
        self.context.as_deref()
    }

    pub fn api_server(&self) -> String {
        self.address.origin()
    }

    /// Masks the credentials in use, which no report may show.
    pub(crate) fn masker(&self) -> Masker {
        self.console.masker()
    }
}

#[cfg(feature = "server")]
impl ConnectOptions {
    /// Selects the cluster as a connection would. No plugin runs, and nothing is printed.
    pub(crate) fn select(&self) -> Result<(), ConnectError> {
        settings(&self.clone().given(), &Console::to(0, Box::new(std::io::sink()))).map(drop)
    }
}

fn settings(options: &ConnectOptions, console: &Console) -> Result<Settings, ConnectError> {
    let mut kubeconfig = match &options.shared.kubeconfig {
        Some(read) => Arc::clone(read),
        None => Arc::new(Kubeconfig::of_this_run(options.kubeconfig.as_deref())?),
    };
    let of_pod = || in_cluster::settings(options, |name| std::env::var(name).ok());
    if let Some(kept) = &options.shared.kept_context
        && (kept.get().is_some() || kubeconfig.current_context.is_some() || of_pod().is_some())
    {
        let kept = kept.get_or_init(|| kubeconfig.current_context.clone());
        Arc::make_mut(&mut kubeconfig).current_context.clone_from(kept);
    }
    if kubeconfig.all_missing
        && !kubeconfig.files.is_empty()
        && std::env::var_os("KUBECONFIG").is_some_and(|list| !list.is_empty())
    {
        let names: Vec<_> = kubeconfig
            .files
            .iter()
            .map(|path| path.display().to_string())
            .collect();
        console.warn(&format!("no file of KUBECONFIG exists: {}", names.join(", ")));
    }
    if let Some(settings) = Settings::choose(&kubeconfig, options)? {
        for hidden in (settings.cluster_name.iter()).flat_map(|name| HiddenCluster::named(&kubeconfig, name))
        {
            console.warn(&format!(
                "{hidden}. To check the hidden one, give its file with --kubeconfig"
            ));
        }
        return Ok(settings);
    }
    match of_pod() {
        Some(settings) => {
            if !kubeconfig.all_missing {
                console.warn("the kubeconfig selects no cluster, so this pod's own cluster is checked; choose another with --context");
            }
            Ok(settings?)
        }
        None => Err(Settings::missing(&kubeconfig, options).into()),
    }
}

fn address(settings: &Settings, options: &ConnectOptions) -> Result<Address, ConnectError> {
    let origin = match (&options.server, &settings.cluster_name) {
        (None, Some(name)) => format!("the server address of cluster \"{}\"", name.escape_debug()),
        (None, None) => "the server address of this pod".to_owned(),
        (Some(_), _) => "--server".to_owned(),
    };
    let server = settings.cluster.server.as_deref().unwrap_or_default();
    Ok(Address::parse(server, &origin)?)
}

async fn credentials(
    settings: &Settings,
    address: &Address,
    options: &ConnectOptions,
    console: &Console,
    info: impl FnOnce() -> ClusterInfo,
) -> Result<Credentials, ConnectError> {
    let (user, login) = (&settings.user, address.login.as_ref());
    if !address.is_tls() {
        let acting = UserEntry {
            impersonate: user.impersonate.clone(),
            impersonate_uid: user.impersonate_uid.clone(),
            impersonate_groups: user.impersonate_groups.clone(),
            impersonate_extra: user.impersonate_extra.clone(),
            ..UserEntry::default()
        };
        if *user != acting || login.is_some() {
            console.warn("credentials are not sent over plain http");
        }
        return Ok(Credentials::default());
    }
    let name = settings.user_name.as_deref().unwrap_or_default();
    let found = credentials::gather(
        user,
        name,
        login,
        options.stdin_taken,
        &options.shared.plugins,
        info,
    )
    .await?;
    if let Some(identity) = &found.identity
        && let Err(error) = identity.certificate.check_time(UnixTime::now())
    {
        // API servers answer an expired certificate with 401 and give no reason.
        console.warn(&format!(
            "the client certificate {error}: renew it or log in again (kubeadm: \"kubeadm certs renew admin.conf\")"
        ));
    }
    Ok(found)
}

/// Runs to the end, or until Ctrl-C is pressed.
pub(crate) async fn interruptible<T>(
    work: impl Future<Output = Result<T, ConnectError>>,
) -> Result<T, ConnectError> {
    tokio::select! {
        biased;
        outcome = tokio::signal::ctrl_c() => match outcome {
            Ok(()) => Err(ConnectError::Interrupted),
            // Without a handler Ctrl-C ends the process itself, which is fine.
            Err(_) => std::future::pending().await,
        },
        outcome = work => outcome,
    }
}

#[derive(Debug)]
pub(crate) struct Contexts {
    kubeconfig: Arc<Kubeconfig>,
    shared: Shared,
}

impl Contexts {
    /// Reads the kubeconfig; no cluster is contacted.
    pub(crate) fn read(kubeconfig: Option<&Path>, longest: Duration) -> Result<Self, ConnectError> {
        let kubeconfig = Arc::new(Kubeconfig::of_this_run(kubeconfig)?);
        let shared = Shared {
            cap: Cap::default(),
            kubeconfig: Some(Arc::clone(&kubeconfig)),
            kept_context: None,
            plugins: PluginRuns::within(longest),
            longest: Some(longest),
        };
        Ok(Self { kubeconfig, shared })
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.kubeconfig.contexts.keys().map(String::as_str)
    }

    /// A key that is equal only for contexts of the same cluster. It includes the content of the user entry, because a
    /// proxy may choose the cluster by the credential. `None` if the context names no server.
    pub(crate) fn cluster_of(&self, context: &str) -> Option<impl Ord + use<>> {
        let context = self.kubeconfig.contexts.get(context)?;
        let cluster = self.kubeconfig.clusters.get(context.cluster.as_ref()?)?;
        let address = Address::parse(cluster.server.as_deref()?, "the server").ok()?;
        Some((
            address.uri.to_string(),
            hidden::authority(cluster),
            cluster.certificate_authority.clone(),
            cluster.tls_server_name.clone(),
            cluster.proxy_url.clone(),
            cluster.for_plugins().map(ToString::to_string),
            (context.user.as_ref()).map(|name| self.kubeconfig.users.get(name).cloned()),
        ))
    }

    /// A cluster that has this context in its file, and that a run on the `checked` contexts would miss.
    pub(crate) fn hidden_cluster_of(
        &self,
        typed: &ConnectOptions,
        context: &str,
        checked: &[&str],
    ) -> Option<HiddenCluster> {
        let typed = typed.clone().given();
        HiddenCluster::meant_by(&self.kubeconfig, context, &typed)
            .or_else(|| HiddenCluster::behind(&self.kubeconfig, context))
            .or_else(|| HiddenCluster::left_out(&self.kubeconfig, context, checked))
            .or_else(|| HiddenCluster::of_other_login(&self.kubeconfig, context, checked, &typed))
    }

    /// The connection flags for that context, with everything that the clusters share.
    pub(crate) fn options(&self, typed: &ConnectOptions, context: &str) -> ConnectOptions {
        ConnectOptions {
            context: Some(context.to_owned()),
            shared: self.shared.clone(),
            ..typed.clone()
        }
    }
}
