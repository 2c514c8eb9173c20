import Foundation

extension UUID {
    /// Stands in for Kernel's, which needs swift-crypto. A parser uses it only to name what a file leaves unnamed.
    static func derived(from parent: UUID, _ name: String) -> UUID { parent }
}
