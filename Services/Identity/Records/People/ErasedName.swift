/// The name that stands in the row of a person who was erased.
enum ErasedName {
    static let surname = "—"
    static let givenName = "—"
}
