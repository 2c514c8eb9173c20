import Foundation

extension String {
    /// Without UUIDs, fingerprints and fractions of a second, in which any few digits turn up by chance.
    public var withoutRandomDigits: String {
        let random = #"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\b(?=[0-9]*[a-f])[0-9a-f]{8,}\b|(?<=:\d\d)\.\d+"#
        return replacingOccurrences(of: random, with: "", options: [.regularExpression, .caseInsensitive])
    }
}
