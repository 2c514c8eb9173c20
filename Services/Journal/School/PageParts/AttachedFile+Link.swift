import Files
import Web

extension AttachedFile {
    /// The link to this file at the address of its download route.
    func link(at address: String, for visit: Visit) -> AttachedLink { AttachedLink(name, address, size: visit.format.size(size)) }
}
