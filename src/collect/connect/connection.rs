//! A connection to a cluster: everything that is prepared before the first request. [`KubeconfigContexts`] makes the
//! connections to many clusters of one kubeconfig.

use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use kube::Client;
use rustls::pki_types::UnixTime;
use tokio::runtime::Runtime;

use super::address::{ServerAddress, UserAndPassword};
use super::client::{ClientFactory, ClientSettings};
use super::console::Console;
use super::credentials::{self, Credentials};
use super::endpoint::ApiServerEndpoint;
use super::error::ConnectError;
use super::exec::{ClusterInfo, ExecPluginRunner};
use super::hidden::{self, ClusterHiddenByMerge};
use super::options::{ConnectOptions, ReadLimits, SharedRunState};
use super::settings::ConnectionSettings;
use super::{in_cluster, proxy, tls};
use crate::collect::cap::ObjectCountCap;
use crate::collect::kubeconfig::{Kubeconfig, UserEntry};
use crate::collect::masking::SecretMasker;
use crate::run_flags::RunFlags;

/// An HTTP client for one cluster, with its credentials loaded, and the async runtime that drives its requests.
pub struct Connection {
    pub(crate) runtime: Runtime,
    /// The HTTP client that all requests to this cluster share. `clients` builds further ones with connections of their
    /// own.
    pub(crate) client: Client,
    pub(crate) clients: ClientFactory,
    pub(crate) console: Arc<Console>,
    pub(crate) limits: ReadLimits,
    /// The part of `--cluster-timeout` that connecting has used. Zero if a credential plugin could prompt the user.
    pub(crate) time_spent: Duration,
    pub(crate) address: ServerAddress,
    pub(crate) context: Option<String>,
    /// The name of the connection's cluster in the kubeconfig.
    pub(crate) cluster_entry: Option<String>,
    /// The value of `--cluster` or `--server`, if it selects another cluster than the context does.
    pub(crate) elsewhere: Option<String>,
    /// The connection flags of this run, to be repeated in the commands that a report suggests.
    pub(crate) flags: RunFlags,
    /// When the credential expires, if an exec plugin gave it with an expiry time.
    pub(crate) expires: Option<jiff::Timestamp>,
}

impl Connection {
    /// Reads the kubeconfig, runs the exec plugin if there is one, and prepares the client. Makes no request.
    pub fn open(options: &ConnectOptions) -> Result<Self, ConnectError> {
        Self::open_with(options, Console::stderr(options.verbosity))
    }

    /// Like [`open`](Self::open), but writes warnings and the log of requests to `console`.
    pub fn open_with(
        options: &ConnectOptions,
        console: impl Into<Arc<Console>>,
    ) -> Result<Self, ConnectError> {
        Self::open_unless_endpoint_changed(options, console.into(), &mut None)
    }

    /// Like [`open_with`](Self::open_with), for a run that connects repeatedly. The first call stores its endpoint in
    /// `first_endpoint`, and a later call fails if the kubeconfig leads to another one.
    pub(crate) fn open_unless_endpoint_changed(
        options: &ConnectOptions,
        console: Arc<Console>,
        first_endpoint: &mut Option<ApiServerEndpoint>,
    ) -> Result<Self, ConnectError> {
        let begun = Instant::now();
        let options = options.clone().without_empty_flags();
        let limits = ReadLimits::from_flags(options.request_timeout.as_deref(), &options.shared)?;
        let settings = load_settings(&options, &console)?;
        let address = server_address(&settings, &options)?;
        let cluster = &settings.cluster;
        let proxy = proxy::proxy_for_server(&address, cluster.proxy_url.as_deref(), |name| {
            std::env::var(name).ok()
        })?;
        let logins = [
            &address.login,
            &proxy.as_ref().and_then(|proxy| proxy.login.clone()),
        ]
        .map(Clone::clone);
        console.add_secrets_to_mask(logins.iter().flatten().flat_map(UserAndPassword::secrets_to_mask));
        let authority = tls::load_file_or_base64(
            "the certificate authority",
            cluster.certificate_authority.as_deref(),
            cluster.certificate_authority_data.as_deref(),
        )?;
        let endpoint = ApiServerEndpoint {
            address: address.clone(),
            authority: authority.as_deref().map(tls::decode_bundle),
        };
        first_endpoint
            .get_or_insert_with(|| endpoint.clone())
            .ensure_same_cluster_as(&endpoint)?;
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build()
            .map_err(ConnectError::Runtime)?;
        let info = || ClusterInfo::for_exec_plugin(cluster, authority.as_deref());
        let gathered = credentials_to_send(&settings, &address, &options, &console, info);
        let credentials = runtime.block_on(run_until_ctrl_c(gathered))?;
        console.add_secrets_to_mask(credentials.secrets.iter().cloned());
        let clients = ClientFactory::new(&ClientSettings {
            settings: &settings,
            address: &address,
            proxy: proxy.as_ref(),
            authority: authority.as_deref(),
            credentials: &credentials,
        })?;
        let client = {
            let _guard = runtime.enter();
            clients.new_client()?
        };
        let counts = options.shared.cluster_timeout.is_some() && !credentials.is_prompted;
        Ok(Self {
            client,
            runtime,
            clients,
            console,
            time_spent: if counts { begun.elapsed() } else { Duration::ZERO },
            limits,
            address,
            context: settings.context,
            cluster_entry: settings.cluster_name,
            elsewhere: settings.elsewhere,
            flags: options.flags_to_reach_same_cluster(),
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

    /// A masker for the credentials of this connection, which no report may show.
    pub(crate) fn credential_masker(&self) -> SecretMasker {
        self.console.credential_masker()
    }
}

#[cfg(feature = "server")]
impl ConnectOptions {
    /// Checks that the kubeconfig and the flags select a cluster, without connecting. No credential plugin runs, and
    /// nothing is printed.
    pub(crate) fn check_that_a_cluster_is_selected(&self) -> Result<(), ConnectError> {
        load_settings(
            &self.clone().without_empty_flags(),
            &Console::to(0, Box::new(std::io::sink())),
        )
        .map(drop)
    }
}

fn load_settings(options: &ConnectOptions, console: &Console) -> Result<ConnectionSettings, ConnectError> {
    let mut kubeconfig = match &options.shared.kubeconfig {
        Some(read) => Arc::clone(read),
        None => Arc::new(Kubeconfig::read_from_flag_or_environment(
            options.kubeconfig.as_deref(),
        )?),
    };
    let of_pod = || in_cluster::settings_if_running_in_pod(options, |name| std::env::var(name).ok());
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
        console.warn_once(&format!("no file of KUBECONFIG exists: {}", names.join(", ")));
    }
    if let Some(settings) = ConnectionSettings::from_kubeconfig_and_flags(&kubeconfig, options)? {
        for hidden in (settings.cluster_name.iter())
            .flat_map(|name| ClusterHiddenByMerge::all_hidden_by_same_cluster_name(&kubeconfig, name))
        {
            console.warn_once(&format!(
                "{hidden}. To check the hidden one, give its file with --kubeconfig"
            ));
        }
        return Ok(settings);
    }
    match of_pod() {
        Some(settings) => {
            if !kubeconfig.all_missing {
                console.warn_once("the kubeconfig selects no cluster, so this pod's own cluster is checked; choose another with --context");
            }
            Ok(settings?)
        }
        None => Err(ConnectionSettings::no_server_error(&kubeconfig, options).into()),
    }
}

fn server_address(
    settings: &ConnectionSettings,
    options: &ConnectOptions,
) -> Result<ServerAddress, ConnectError> {
    let origin = match (&options.server, &settings.cluster_name) {
        (None, Some(name)) => format!("the server address of cluster \"{}\"", name.escape_debug()),
        (None, None) => "the server address of this pod".to_owned(),
        (Some(_), _) => "--server".to_owned(),
    };
    let server = settings.cluster.server.as_deref().unwrap_or_default();
    Ok(ServerAddress::parse(server, &origin)?)
}

async fn credentials_to_send(
    settings: &ConnectionSettings,
    address: &ServerAddress,
    options: &ConnectOptions,
    console: &Console,
    cluster_info_for_plugin: impl FnOnce() -> ClusterInfo,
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
            console.warn_once("credentials are not sent over plain http");
        }
        return Ok(Credentials::default());
    }
    let name = settings.user_name.as_deref().unwrap_or_default();
    let found = credentials::load_credentials_of_user(
        user,
        name,
        login,
        options.stdin_taken,
        &options.shared.plugins,
        cluster_info_for_plugin,
    )
    .await?;
    if let Some(identity) = &found.identity
        && let Err(error) = identity.certificate.check_validity_period(UnixTime::now())
    {
        // API servers answer an expired certificate with 401 and give no reason.
        console.warn_once(&format!(
            "the client certificate {error}: renew it or log in again (kubeadm: \"kubeadm certs renew admin.conf\")"
        ));
    }
    Ok(found)
}

/// Runs `work` until it ends, or until Ctrl-C is pressed.
pub(crate) async fn run_until_ctrl_c<T>(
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
pub(crate) struct KubeconfigContexts {
    kubeconfig: Arc<Kubeconfig>,
    shared: SharedRunState,
}

impl KubeconfigContexts {
    /// Reads the kubeconfig; no cluster is contacted.
    pub(crate) fn read_from_kubeconfig(
        kubeconfig: Option<&Path>,
        timeout_per_cluster: Duration,
    ) -> Result<Self, ConnectError> {
        let kubeconfig = Arc::new(Kubeconfig::read_from_flag_or_environment(kubeconfig)?);
        let shared = SharedRunState {
            cap: ObjectCountCap::default(),
            kubeconfig: Some(Arc::clone(&kubeconfig)),
            kept_context: None,
            plugins: ExecPluginRunner::with_timeout(timeout_per_cluster),
            cluster_timeout: Some(timeout_per_cluster),
        };
        Ok(Self { kubeconfig, shared })
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.kubeconfig.contexts.keys().map(String::as_str)
    }

    /// A key that is equal only for contexts of the same cluster. It includes the content of the user entry, because a
    /// proxy may choose the cluster by the credential. `None` if the context names no server.
    pub(crate) fn cluster_identity_key(&self, context: &str) -> Option<impl Ord + use<>> {
        let context = self.kubeconfig.contexts.get(context)?;
        let cluster = self.kubeconfig.clusters.get(context.cluster.as_ref()?)?;
        let address = ServerAddress::parse(cluster.server.as_deref()?, "the server").ok()?;
        Some((
            address.uri.to_string(),
            hidden::embedded_ca_bundle(cluster),
            cluster.certificate_authority.clone(),
            cluster.tls_server_name.clone(),
            cluster.proxy_url.clone(),
            cluster.extension_for_exec_plugin().map(ToString::to_string),
            (context.user.as_ref()).map(|name| self.kubeconfig.users.get(name).cloned()),
        ))
    }

    /// A cluster that a later kubeconfig file defines for this context name, and that a run on `checked_contexts` would
    /// miss because an earlier file has entries of the same names.
    pub(crate) fn cluster_hidden_by_kubeconfig_merge(
        &self,
        typed_flags: &ConnectOptions,
        context: &str,
        checked_contexts: &[&str],
    ) -> Option<ClusterHiddenByMerge> {
        let typed = typed_flags.clone().without_empty_flags();
        ClusterHiddenByMerge::find_in_file_that_defines_context(&self.kubeconfig, context, &typed)
            .or_else(|| {
                ClusterHiddenByMerge::find_under_same_context_and_cluster_name(&self.kubeconfig, context)
            })
            .or_else(|| {
                ClusterHiddenByMerge::find_under_same_context_name(
                    &self.kubeconfig,
                    context,
                    checked_contexts,
                )
            })
            .or_else(|| {
                ClusterHiddenByMerge::find_at_same_server_with_other_credentials(
                    &self.kubeconfig,
                    context,
                    checked_contexts,
                    &typed,
                )
            })
    }

    /// The connection flags for one context, with the state that all clusters of the run share.
    pub(crate) fn options_for_context(&self, typed_flags: &ConnectOptions, context: &str) -> ConnectOptions {
        ConnectOptions {
            context: Some(context.to_owned()),
            shared: self.shared.clone(),
            ..typed_flags.clone()
        }
    }
}
