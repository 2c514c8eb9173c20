import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// What the accountant changes on the month's page: who signs, and the closing.
struct MealMonthForms {
    struct Signing: Inputs {
        let month = MealMonthForms.month.optional
        let head = Input.line("head", .tr("Head of the school"), maximumLength: 80)
        let chiefAccountant = Input.line("chief-accountant", .tr("Chief accountant"), maximumLength: 80)
        let author = Input.line("author", .tr("Author of the report"), maximumLength: 80)
        let telephone = Input.line("telephone", .tr("The author's telephone"), maximumLength: 40).assisted(type: "tel")
            .checked(.tr("Write a number that can be called: at least five digits.")) { text, _ in text.count(where: \.isNumber) >= 5 }
    }

    struct Closing: Inputs {
        let month = MealMonthForms.month
        let since: Input<Month?> = Input.month(
            "since", .tr("The rate at home is older than the first sale. From which month is compensation paid here?")
        ).optional
        /// The total that the page showed.
        let kopecks = Input.line("kopecks", maximumLength: 17)
            .converted(.tr("Choose one."), read: { Int64($0).map(Money.init(kopecks:)) }, written: { "\($0.kopecks)" }).optional
    }

    static let month = Input.month("month").checked(.tr("Choose one.")) { month, _ in month.year >= 2000 }
    static let signing = Signing()
    static let closing = Closing()

    let database: Database
    let outbox: Outbox

    func saveSigners(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let inputs = Self.signing
        let (month, head, chiefAccountant, author, telephone) = try await visit.formReader()
            .read(inputs.month, inputs.head, inputs.chiefAccountant, inputs.author, inputs.telephone)
        let signers = MealSigners(head: head, chiefAccountant: chiefAccountant, author: author, telephone: telephone)
        try await database.transaction { try signers.save(for: school, by: visit.viewer.personID, in: $0, at: visit.now) }
        return .seeOther(Routes.address("/ledger/schools/{school}/month", school, query: ["month": month?.iso], fragment: "signers"))
    }

    func close(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let inputs = Self.closing
        let (month, expected, since) = try await visit.formReader().read(inputs.month, inputs.kopecks, inputs.since)
        let closing = CloseMealMonth(school: school, month: month, expected: expected, by: visit.viewer.personID, since: since)
        do {
            try await database.transaction { [outbox] in try closing.run(in: $0, outbox, at: visit.now) }
        } catch let refused as CloseMealMonth.Refused {
            switch refused {
            case .noBooks: throw Problem.notFound
            case .blocked(let obstacle): throw FieldErrors(inputs.month, obstacle.words(visit))
            case .changed(let total):
                throw FieldErrors(
                    inputs.month, visit.tr("The month is not closed: its sum has just changed to %@. Look at it again.", visit.money(total))
                )
            }
        }
        return .seeOther(Routes.address("/ledger/schools/{school}/month", school, query: ["month": month.iso]))
    }
}
