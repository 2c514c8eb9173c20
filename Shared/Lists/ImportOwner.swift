public import Foundation

/// Whose an upload is: a school's, a gradebook's or a test's. It is found again only for the same owner.
public struct ImportOwner: Sendable {
    public let school: UUID
    let door: String
    let author: UUID?
    let uploadPage: String
    let preview: @Sendable (UUID) -> String
    let columns: @Sendable (UUID) -> String

    /// - Parameters:
    ///   - door: names the kind of import and the owner within the school; it is stored with the upload.
    ///   - author: the reader, where nobody opens the uploads of others.
    ///   - uploadPage: the address at which a file is chosen.
    ///   - preview: returns the address of an upload's preview.
    ///   - columns: returns the address of the question about an upload's columns.
    public init(
        school: UUID, door: String, author: UUID? = nil, uploadPage: String,
        preview: @escaping @Sendable (UUID) -> String, columns: @escaping @Sendable (UUID) -> String
    ) {
        self.school = school
        self.door = door
        self.author = author
        self.uploadPage = uploadPage
        self.preview = preview
        self.columns = columns
    }
}
