import Foundation
import Kernel
import Postgres

/// How an application on an organisation's initiative is confirmed (SE-11). A family has to choose.
enum PresenceCheck: String, Sendable, CaseIterable {
    /// The family alone applies.
    case forbidden
    /// The organisation knows the number and the name, and the family has applied there before.
    case name
    /// A parent who is there says a word.
    case codeWord
}

/// What a family has settled about a child's certificate. Until then it is not activated, and nobody can enrol the child (SE-01).
struct ChildCertificate: Sendable, Equatable {
    let childID: UUID
    let number: String
    let fullName: String
    let born: Day
    let presence: PresenceCheck
    let codeWordHash: String?

    private static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [ChildCertificate] {
        try transaction.records(
            "select person_id, number, full_name, born_on, presence, code_word_hash from child_certificate where \(condition)",
            as: ChildCertificate.self)
    }

    /// Those that are activated, by child.
    static func of(_ children: [UUID], in transaction: borrowing Transaction) throws -> [UUID: ChildCertificate] {
        guard !children.isEmpty else { return [:] }
        return Dictionary(
            try found("person_id = any(\(children))", in: transaction).map { ($0.childID, $0) }, uniquingKeysWith: { $1 })
    }

    /// The certificate with this number and name. Case, extra spaces and the dots of «ё» make no difference.
    static func named(_ name: String, number: String, in transaction: borrowing Transaction) throws -> ChildCertificate? {
        let asked = name.foldedLine
        return try found("number = \(number)", in: transaction).first { $0.fullName.foldedLine == asked }
    }
}

extension ChildCertificate: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            childID: row["person_id"], number: row["number"], fullName: row["full_name"], born: row["born_on"],
            presence: PresenceCheck(rawValue: row["presence"]) ?? .forbidden, codeWordHash: row["code_word_hash"])
    }
}
