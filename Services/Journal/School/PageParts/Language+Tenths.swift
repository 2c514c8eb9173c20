import Kernel
import Web

extension Language {
    /// A number of tenths as people write it: `3`, `1,5`.
    package func text(tenths: Int) -> String {
        "\(tenths / 10)" + (tenths % 10 == 0 ? "" : "\(self == .russian ? "," : ".")\(tenths % 10)")
    }
}
