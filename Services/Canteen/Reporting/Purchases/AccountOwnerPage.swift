import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The name behind one account, for an accountant who checks a payment. Opening it is logged as a look at the child (BY-10).
struct AccountOwnerPage: Page {
    static let template = "purchases/owner"
    let title: String
    let section = "desk"
    let name: String
    let className: String
    let accountNumber: String
    let pupilCode: String

    init(for visit: Visit, _ database: Database) async throws {
        let id: UUID = try visit.uuid("child")
        guard let child = try await database.read({ try Directory.children([id], in: $0).first }) else { throw Problem.notFound }
        title = visit.tr("Whose account this is")
        name = child.listedName
        className = child.className?.text ?? ""
        accountNumber = child.accountNumber
        pupilCode = child.pupilCode
    }
}
