//! The path: the verdict at each minor on the way, with the nodes as they are today. The rules that judge today judge
//! every hop. `upgrade` does this for the way up, and `rollback` for the one hop down.

mod hop;
mod rollback;
mod upgrade;

pub use hop::PathHop;
pub use upgrade::path;
