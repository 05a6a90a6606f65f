//! The gate server and the agent with a real kube-apiserver.

mod admission;
mod agent;
mod examples;
mod guide;
mod installed;
mod k0s;
mod live;
mod other_programs;
mod upgrade_controller;
