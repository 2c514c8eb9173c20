import HTTPTypes

/// A warning above a first page, which stays until the reader confirms it.
public struct FirstPageNotice: Sendable {
    /// The button that removes the notice, with the form's address and the value of its field `seen`.
    public struct Confirmation: Sendable {
        let address: String
        let seen: String

        public init(address: String, seen: String) {
            self.address = address
            self.seen = seen
        }
    }

    let title: String
    let sentences: [String]
    let links: [LinkRow.Link]
    let confirmation: Confirmation?

    public init(title: String, sentences: [String], links: [LinkRow.Link], confirmation: Confirmation?) {
        self.title = title
        self.sentences = sentences
        self.links = links
        self.confirmation = confirmation
    }
}

extension RouteBook {
    /// Shows a notice above the page at a path whenever `find` returns one.
    public mutating func showNotice(above path: String, _ find: @escaping @Sendable (Visit) async throws -> FirstPageNotice?) {
        guard let index: Int = routes.firstIndex(where: { $0.path == path && $0.method == .get }) else {
            preconditionFailure("there is no page at \(path)")
        }
        routes[index].notice = find
    }
}
