//! Runs the server, and sends requests over plain sockets, so that tests control every byte.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;

use super::process::signal;
pub(crate) use super::waiting::wait_until;
use super::waiting::{HUNG, wait_for};

/// A dump of one node that is ready for 1.37.
pub(crate) const DUMP: &str = r#"{"kind":"NodeList","apiVersion":"v1","items":[{"metadata":{"name":"n"},"status":{"nodeInfo":{"kubeletVersion":"v1.36.0"}}}]}"#;

/// `kubectl-skew` without a cluster.
pub(crate) fn skew() -> Command {
    let mut command = Command::new(crate::support::process::binary());
    command
        .env_clear()
        .env("HOME", "/nonexistent")
        .env("PATH", "/usr/bin:/bin")
        .stdin(Stdio::null());
    command
}

pub(crate) struct Server {
    child: Child,
    pub(crate) gate: SocketAddr,
    pub(crate) probes: SocketAddr,
    log: Arc<Mutex<String>>,
}

impl Server {
    /// Starts a server with these flags on free ports.
    pub(crate) fn start(flags: &[&str]) -> Self {
        Self::start_as(skew(), flags)
    }

    /// Starts a server with this command.
    pub(crate) fn start_as(command: Command, flags: &[&str]) -> Self {
        Self::run(
            command,
            &["serve", "--listen=127.0.0.1:0", "--probe-listen=127.0.0.1:0"],
            flags,
        )
    }

    /// Starts an agent, which has only probes.
    pub(crate) fn start_agent(command: Command, flags: &[&str]) -> Self {
        Self::run(command, &["agent", "--probe-listen=127.0.0.1:0"], flags)
    }

    fn run(mut command: Command, first: &[&str], flags: &[&str]) -> Self {
        let mut child = command
            .args(first)
            .args(flags)
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let mut lines = BufReader::new(child.stderr.take().unwrap()).lines();
        let mut text = String::new();
        let mut addresses = Vec::new();
        // The agent has no gate.
        let wanted = if first[0] == "agent" { 1 } else { 2 };
        while addresses.len() < wanted {
            let line = lines
                .next()
                .unwrap_or_else(|| panic!("it did not start: {text}"))
                .unwrap();
            text = text + &line + "\n";
            if let Some((_, address)) = line.split_once("://") {
                addresses.push(address.parse().unwrap());
            }
        }
        let log = Arc::new(Mutex::new(text));
        let more = Arc::clone(&log);
        thread::spawn(move || {
            for line in lines.map_while(Result::ok) {
                let mut log = more.lock().unwrap();
                *log = log.clone() + &line + "\n";
            }
        });
        Self {
            child,
            gate: addresses[0],
            probes: addresses[wanted - 1],
            log,
        }
    }

    pub(crate) fn log(&self) -> String {
        self.log.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Waits until the log contains this text.
    pub(crate) fn wait_for_log(&self, words: &str) {
        wait_until(words, || self.log().contains(words));
    }

    pub(crate) fn get(&self, target: &str) -> Answer {
        Request::new("GET", target).send(self.gate)
    }

    pub(crate) fn post(&self, target: &str, body: impl Into<Vec<u8>>) -> Answer {
        Request::new("POST", target).body(body).send(self.gate)
    }

    /// A request to the probes.
    pub(crate) fn probe(&self, target: &str) -> Answer {
        Request::new("GET", target).send(self.probes)
    }

    /// Asserts that the probes answer, and that the server has never needed more than 100 MiB.
    pub(crate) fn is_well(&self) {
        assert_eq!(self.probe("/healthz").status, 200);
        assert_eq!(self.probe("/readyz").status, 200);
        assert!(self.probe("/metrics").text().ends_with("# EOF\n"));
        let peak = self.peak();
        assert!(peak <= 100, "{peak} MiB");
    }

    /// The highest memory use so far, in MiB.
    pub(crate) fn peak(&self) -> u64 {
        let status = std::fs::read_to_string(format!("/proc/{}/status", self.child.id())).unwrap();
        let line = status
            .lines()
            .find_map(|line| line.strip_prefix("VmHWM:"))
            .unwrap();
        line.split_whitespace().next().unwrap().parse::<u64>().unwrap() >> 10
    }

    /// Sends SIGTERM.
    pub(crate) fn terminate(&self) {
        signal(self.child.id(), "TERM");
    }

    /// Waits for the end; returns the exit code.
    pub(crate) fn wait(&mut self) -> Option<i32> {
        wait_for("the server ends", || self.child.try_wait().unwrap()).code()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// A request, built by hand.
pub(crate) struct Request {
    head: String,
    body: Vec<u8>,
}

impl Request {
    pub(crate) fn new(method: &str, target: &str) -> Self {
        Self {
            head: format!("{method} {target} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n"),
            body: Vec::new(),
        }
    }

    #[must_use]
    pub(crate) fn header(mut self, name: &str, value: &str) -> Self {
        self.head.extend([name, ": ", value, "\r\n"]);
        self
    }

    #[must_use]
    pub(crate) fn body(mut self, body: impl Into<Vec<u8>>) -> Self {
        self.body = body.into();
        let length = self.body.len().to_string();
        self.header("Content-Length", &length)
    }

    pub(crate) fn send(self, address: SocketAddr) -> Answer {
        self.send_on(connect(address))
    }

    pub(crate) fn send_on(self, mut stream: TcpStream) -> Answer {
        let mut writer = stream.try_clone().unwrap();
        let Self { head, body } = self;
        // The server may answer before it has read everything, and then the rest is not sent.
        let sending = thread::spawn(move || {
            let _ = writer.write_all(format!("{head}\r\n").as_bytes());
            let _ = writer.write_all(&body);
        });
        let answer = Answer::read(&mut stream);
        let _ = stream.shutdown(std::net::Shutdown::Both);
        sending.join().unwrap();
        answer
    }

    /// Sends only the head, and returns when the server has begun to read the body.
    pub(crate) fn begin(self, address: SocketAddr) -> TcpStream {
        const GO_ON: &[u8] = b"HTTP/1.1 100 Continue\r\n\r\n";
        let mut stream = connect(address);
        write!(stream, "{}Expect: 100-continue\r\n\r\n", self.head).unwrap();
        let mut answer = [0; GO_ON.len()];
        stream.read_exact(&mut answer).unwrap();
        assert_eq!(answer, GO_ON, "{}", String::from_utf8_lossy(&answer));
        stream
    }

    /// The bytes, for another kind of stream.
    pub(crate) fn bytes(self) -> Vec<u8> {
        [format!("{}\r\n", self.head).into_bytes(), self.body].concat()
    }
}

pub(crate) fn connect(address: SocketAddr) -> TcpStream {
    let stream = TcpStream::connect(address).unwrap();
    stream.set_read_timeout(Some(HUNG)).unwrap();
    stream
}

#[derive(Debug)]
pub(crate) struct Answer {
    pub(crate) status: u16,
    head: String,
    pub(crate) body: Vec<u8>,
}

impl Answer {
    /// Reads to the end of the stream.
    pub(crate) fn read(stream: &mut impl Read) -> Self {
        let mut bytes = Vec::new();
        // A reset after the answer shows that the server reads no more.
        let _ = stream.read_to_end(&mut bytes);
        let end = bytes.windows(4).position(|four| four == b"\r\n\r\n");
        let end = end.unwrap_or_else(|| panic!("no answer: {:?}", String::from_utf8_lossy(&bytes)));
        let head = String::from_utf8(bytes[..end].to_vec()).unwrap();
        let status = head.split(' ').nth(1).unwrap().parse().unwrap();
        Self {
            status,
            head: head + "\r\n",
            body: bytes.split_off(end + 4),
        }
    }

    pub(crate) fn header(&self, name: &str) -> Option<&str> {
        self.head.lines().skip(1).find_map(|line| {
            let (found, value) = line.split_once(": ")?;
            found.eq_ignore_ascii_case(name).then_some(value)
        })
    }

    pub(crate) fn text(&self) -> &str {
        std::str::from_utf8(&self.body).unwrap()
    }

    pub(crate) fn json(&self) -> serde_json::Value {
        serde_json::from_slice(&self.body).unwrap_or_else(|error| panic!("{error}: {self:?}"))
    }
}
