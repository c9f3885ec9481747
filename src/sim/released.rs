//! The deprecated methods of earlier releases.

use crate::world::{Deployment, Host, World};
use netsplit_base::getter;

impl<D: Deployment> World<D> {
    getter!(seats -> hosts: &[Host<D::Node>]);
    getter!(fired -> fault_counts: &crate::fault_counts::FaultCounts);
}
