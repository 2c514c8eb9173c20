import Foundation
import Kernel

/// The parameters in a route's path, `/children/{child}/days/{day}`. The walks fill in tens of thousands, so there is no pattern here.
enum PathParameters {
    static func names(in path: String) -> [String] {
        path.components(separatedBy: "{").dropFirst().map { String($0.prefix { $0 != "}" }) }
    }

    /// An address: days are the given one, a number is 1, and what has no known identifier gets one that names nothing.
    static func filled(_ path: String, day: String, known: (String) -> UUID?) -> String {
        names(in: path).reduce(path) { address, name in
            let value = name.lowercased().hasSuffix("day") ? day : name == "number" ? "1" : (known(name) ?? .v7()).text
            return address.replacingOccurrences(of: "{\(name)}", with: value)
        }
    }
}
