//! The credentials for the server: a token, a token file, a user name and password, a client certificate, an OIDC
//! token, or the output of an exec plugin. The order is client-go's, and nothing is sent over plain HTTP.

use std::io;
use std::path::{Path, PathBuf};

use super::address::UserAndPassword;
use super::exec::{ClusterInfo, ExecError, ExecPlugin, ExecPluginRunner};
use super::tls::{self, ClientIdentity, TlsError};
use crate::collect::kubeconfig::{AuthProvider, UserEntry};
use crate::collect::masking::SecretString;
use crate::collect::small_file;

#[derive(Debug, thiserror::Error)]
pub enum CredentialError {
    #[error("the token file {} cannot be read", .path.display())]
    TokenFile { path: PathBuf, source: io::Error },
    #[error("the token file {} is empty", .0.display())]
    EmptyTokenFile(PathBuf),
    #[error("the token of {0} holds a line break or another character that no token has")]
    BadToken(String),
    #[error("user \"{}\" logs in through the auth-provider \"{}\", which kubectl no longer has", .user.escape_debug(), .name.escape_debug())]
    RemovedProvider { user: String, name: String },
    #[error("the OIDC auth-provider of user \"{}\" has no id-token", .0.escape_debug())]
    OidcMissing(String),
    #[error(transparent)]
    Exec(#[from] ExecError),
    #[error(transparent)]
    Tls(#[from] TlsError),
}

impl CredentialError {
    pub(crate) fn hint(&self) -> String {
        match self {
            Self::RemovedProvider { name, .. } => match name.as_str() {
                "gcp" => "install gke-gcloud-auth-plugin and run \"gcloud container clusters get-credentials NAME\"",
                "azure" => "install kubelogin and run \"kubelogin convert-kubeconfig{config}\"",
                _ => "use an exec plugin or a token instead",
            },
            Self::OidcMissing(_) => {
                "run \"kubectl get nodes{flags}\" once: kubectl refreshes the token and keeps it"
            }
            Self::TokenFile { .. } | Self::EmptyTokenFile(_) | Self::BadToken(_) => {
                "give another with --token TOKEN, for example \"$(kubectl create token NAME{flags})\""
            }
            Self::Exec(error) => return error.hint(),
            Self::Tls(error) => error.hint(),
        }
        .to_owned()
    }
}

/// The credentials for the server, loaded and ready to be sent.
#[derive(Debug, Default)]
pub(crate) struct Credentials {
    pub(crate) authorization: Option<SecretString>,
    pub(crate) identity: Option<ClientIdentity>,
    /// The tokens, keys and passwords that must be masked in messages.
    pub(crate) secrets: Vec<SecretString>,
    /// Whether these credentials come from an exec plugin that was allowed to prompt on the terminal.
    pub(crate) is_prompted: bool,
    /// When the credentials expire, if an exec plugin gave them with an expiry time.
    pub(crate) expires: Option<jiff::Timestamp>,
}

impl Credentials {
    fn set_basic_auth(&mut self, login: &UserAndPassword) {
        self.authorization = Some(login.basic_authorization_header());
        self.secrets.extend(login.secrets_to_mask());
    }

    fn set_bearer_token(
        &mut self,
        token: SecretString,
        source_name_in_errors: &str,
    ) -> Result<(), CredentialError> {
        let sendable = |byte: u8| byte == b'\t' || (byte >= 0x20 && byte != 0x7f);
        if !token.expose().bytes().all(sendable) {
            return Err(CredentialError::BadToken(source_name_in_errors.to_owned()));
        }
        self.authorization = Some(SecretString::new(format!("Bearer {}", token.expose())));
        self.secrets.push(token);
        Ok(())
    }
}

/// Loads the credentials of a kubeconfig user for a server that is reached over TLS, and runs its exec plugin if needed.
pub(crate) async fn load_credentials_of_user(
    user: &UserEntry,
    user_name: &str,
    login_in_server_url: Option<&UserAndPassword>,
    is_stdin_used_for_data: bool,
    plugins: &ExecPluginRunner,
    cluster_info_for_plugin: impl FnOnce() -> ClusterInfo,
) -> Result<Credentials, CredentialError> {
    let mut found = Credentials::default();
    add_static_credentials_of_user(user, user_name, &mut found)?;
    // A login in the address replaces all other credentials in the `Authorization` header, and no plugin is run.
    if let Some(login) = login_in_server_url {
        found.set_basic_auth(login);
    }
    if found.authorization.is_some() {
        return Ok(found);
    }
    if let Some(provider) = &user.auth_provider {
        let token = oidc_token_of_auth_provider(provider, user_name)?;
        found.set_bearer_token(token, "the auth-provider")?;
        return Ok(found);
    }
    // With a certificate in the kubeconfig, no plugin is run.
    if let Some(exec) = user.exec.as_ref().filter(|_| found.identity.is_none()) {
        let plugin = ExecPlugin::validate_kubeconfig_entry(exec, user_name, is_stdin_used_for_data)?;
        found.is_prompted = plugin.interactive;
        let given = plugins
            .cached_credential_or_run_plugin(&plugin, cluster_info_for_plugin())
            .await?;
        found.expires = given.expires;
        if let Some((certificate, key)) = given.identity {
            found.identity = Some(ClientIdentity::new(certificate.as_bytes(), &key)?);
            found.secrets.push(key);
        }
        if let Some(token) = given.token {
            found.set_bearer_token(token, "the exec plugin")?;
        }
        let secret = exec
            .env
            .iter()
            .filter(|variable| is_secret_env_variable(&variable.name));
        found.secrets.extend(secret.map(|it| it.value.clone()));
    }
    Ok(found)
}

/// Whether the name of an exec plugin's environment variable shows that it holds a credential. Other variables, such as
/// `AWS_PROFILE`, often hold a part of the cluster's name, which must not be masked in the commands of a report.
fn is_secret_env_variable(variable_name: &str) -> bool {
    let name = variable_name.to_ascii_uppercase();
    (["SECRET", "TOKEN", "PASSWORD", "KEY"].iter()).any(|end| name.ends_with(end))
}

fn add_static_credentials_of_user(
    user: &UserEntry,
    user_name: &str,
    credentials: &mut Credentials,
) -> Result<(), CredentialError> {
    if let Some(certificate) = tls::load_file_or_base64(
        "the client certificate",
        user.client_certificate.as_deref(),
        user.client_certificate_data.as_deref(),
    )? {
        let key = tls::load_file_or_base64(
            "the client key",
            user.client_key.as_deref(),
            user.client_key_data.as_ref().map(SecretString::expose),
        )?
        .ok_or(TlsError::NoKey)?;
        let key = SecretString::new(String::from_utf8(key).map_err(|_| TlsError::NoKey)?);
        credentials.identity = Some(ClientIdentity::new(&certificate, &key)?);
        credentials.secrets.push(key);
        credentials.secrets.extend(user.client_key_data.clone());
    }
    // A readable token file is preferred to a token in the kubeconfig, because something keeps the file up to date.
    match (&user.token_file, &user.token) {
        (Some(path), token) => match (read_token_file(Path::new(path)), token) {
            (Ok(token), _) => credentials.set_bearer_token(token, &format!("the file {path}"))?,
            (Err(_), Some(token)) => {
                credentials.set_bearer_token(token.clone(), &format!("user \"{user_name}\""))?;
            }
            (Err(error), None) => return Err(error),
        },
        (None, Some(token)) => {
            credentials.set_bearer_token(token.clone(), &format!("user \"{user_name}\""))?;
        }
        (None, None) => {}
    }
    if credentials.authorization.is_none() && (user.username.is_some() || user.password.is_some()) {
        let name = user.username.as_deref().unwrap_or_default();
        credentials.set_basic_auth(&UserAndPassword::new(
            name,
            user.password.clone().unwrap_or_default(),
        ));
    }
    Ok(())
}

/// Reads a token without the line break at its end.
pub(crate) fn read_token_file(path: &Path) -> Result<SecretString, CredentialError> {
    let text = small_file::read_text(path).map_err(|source| CredentialError::TokenFile {
        path: path.to_owned(),
        source,
    })?;
    let token = text.trim();
    if token.is_empty() {
        return Err(CredentialError::EmptyTokenFile(path.to_owned()));
    }
    Ok(SecretString::new(token))
}

/// The token of an auth provider. kubectl supports only OIDC now; the token is not refreshed here.
fn oidc_token_of_auth_provider(
    provider: &AuthProvider,
    user_name: &str,
) -> Result<SecretString, CredentialError> {
    if provider.name != "oidc" {
        return Err(CredentialError::RemovedProvider {
            user: user_name.to_owned(),
            name: provider.name.clone(),
        });
    }
    // Refreshing could use up a refresh token that is valid only once, and the kubeconfig is never written. An expired
    // token is sent, and the server rejects it.
    let token = provider
        .config
        .get("id-token")
        .filter(|token| !token.expose().is_empty());
    token
        .cloned()
        .ok_or_else(|| CredentialError::OidcMissing(user_name.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_that_no_header_can_hold_is_named_and_not_shown() {
        let error = Credentials::default()
            .set_bearer_token(SecretString::new("s3c\nret"), "user \"ann\"")
            .unwrap_err();
        assert!(!format!("{error} {error:?}").contains("ret\""), "{error:?}");
        assert!(
            error.to_string().starts_with("the token of user \"ann\""),
            "{error}"
        );
    }
}
