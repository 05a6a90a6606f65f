//! Tests with small clusters written by hand.

mod apiservers;
mod assumptions;
mod binding;
pub(crate) mod build;
mod conservation;
mod counted_pods;
mod emulation;
mod gaps;
mod openshift;
mod platform;
mod pods;
mod refused;
