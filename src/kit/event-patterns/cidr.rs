//! Blocks of IP addresses.

use super::Cause;
use core::net::IpAddr;

/// The addresses of one family whose first `length` bits are those of `address`.
#[derive(Clone, Debug)]
pub(super) struct Block {
    address: IpAddr,
    length: u32,
}

impl Block {
    /// Reads `192.0.2.0/24` or `2001:db8::/32`. As in Ruler, a block of a single address is refused.
    pub(super) fn parse(text: &str) -> Result<Block, Cause> {
        let (address, length) = text.split_once('/').filter(|(_, length)| !length.contains('/')).ok_or(Cause::CidrSlash)?;
        let address: IpAddr = address.parse().map_err(|_| Cause::CidrAddress)?;
        let bits = if address.is_ipv4() { 32 } else { 128 };
        let length = length.parse().ok().filter(|length| *length < bits).ok_or(Cause::CidrLength)?;
        Ok(Block { address, length })
    }

    pub(super) fn contains(&self, text: &str) -> bool {
        let common_bits = match (self.address, text.parse()) {
            (IpAddr::V4(own), Ok(IpAddr::V4(other))) => (own.to_bits() ^ other.to_bits()).leading_zeros(),
            (IpAddr::V6(own), Ok(IpAddr::V6(other))) => (own.to_bits() ^ other.to_bits()).leading_zeros(),
            _ => return false,
        };
        common_bits >= self.length
    }
}
