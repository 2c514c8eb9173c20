/// One kind of work that waits for the reader, as a first page lists it.
struct WaitingLine: Encodable, Sendable, Equatable {
    let title: String
    let count: Int
    /// The page with the button that ends the wait.
    let address: String
}
