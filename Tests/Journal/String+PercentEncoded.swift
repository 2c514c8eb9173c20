import Foundation

extension String {
    /// The text as a value in the query of an address.
    var percentEncoded: String { addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? "" }
}
