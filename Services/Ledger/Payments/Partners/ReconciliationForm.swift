import Directory
import Foundation
import Kernel
import Lists
import Messaging
import Postgres
import Tables
import Web

/// Bringing a register in by hand, and putting a payment on its account that stands in a register only (AC-03, AC-04).
struct ReconciliationForm: Sendable {
    struct Fields: Inputs {
        let partner = Input.line("partner", .tr("Whose statement"), maximumLength: 500).explained(.tr("Choose whose statement it is."))
        let day = Input.day("day", .tr("Day, if nothing was paid on it")).optional
        let file = Input.file(
            "file", .tr("The statement's file"), accept: ".csv,.txt,.xlsx,.xls,.ods,.docx,.odt,text/csv,text/plain",
            hint: .tr(
                "Excel, Word or CSV, with the header txn_id,date,account,sum. What was known of its days is replaced. One of more than a megabyte is brought in by the operator."
            )
        ).optional
        /// As much as a request holds.
        let text = Input.text(
            "text", .tr("Or its rows, pasted"), maximumLength: 1 << 20,
            hint: .tr("The header first here too, commas or semicolons between.")
        ).or("")
        /// Sent by the page: the register is shown before it is loaded.
        let look = Input.tick("look")
    }

    static let inputs = Fields()
    /// Under this name stands why a payment is not put on its account.
    static let notCredited = "id"
    /// Where the account of a register that was stored in one step is kept for the page that follows.
    static let door = "/ledger/desk/registers"
    let database: Database
    let outbox: Outbox

    func bring(_ visit: Visit) async throws -> Answer {
        let (reader, inputs) = (try await visit.formReader(), Self.inputs)
        var wrong = FieldErrors()
        let pasted = reader.read(inputs.text, noting: &wrong) ?? ""
        let file: FormFile? = reader[inputs.file]
        let place = file == nil ? inputs.text.name : inputs.file.name
        let content: Data = file?.content ?? Data(pasted.utf8)
        let fileName = file?.name ?? visit.tr("typed at the desk")
        var register: any PaymentFile = PartnerRegister(lines: [], faults: [])
        do throws(FileRefused) { register = try PaymentFiles.read(content, name: fileName) } catch {
            wrong[place] = error.sentence.filled(visit.tr(error.sentence.text))
        }
        if file != nil, !pasted.isEmpty { wrong[inputs.file] = visit.tr("There is a file and a pasted text too: bring in one of them.") }
        if !register.faults.isEmpty {
            let faults = register.faults.prefix(3).map { ($0.line > 0 ? "\(visit.tr("Row")) \($0.line): " : "") + visit.tr($0.why) }
            wrong[place] = visit.tr("Nothing was brought in: %@", faults.joined(separator: " "))
        }
        let day: Day? = reader.read(inputs.day, noting: &wrong)
        let days = day.map { [$0] } ?? []
        if register is PartnerRegister, register.listed.isEmpty, days.isEmpty, wrong.messages.isEmpty {
            wrong[place] =
                file == nil && pasted.isEmpty
                ? visit.tr("Choose the file or paste the statement. If nothing was paid, name the day.")
                : visit.tr("There is no payment in it. If nothing was paid, name the day.")
        }
        let name = reader[inputs.partner]
        let known = try await database.read { try $0.partners().first { $0.name == name } }
        if known == nil { wrong[inputs.partner] = visit.tr("Choose whose statement it is.") }
        try wrong.throwIfAny()
        guard let partner = known else { throw Problem.notFound }
        let isLook = reader[inputs.look] == true && days.isEmpty
        let table: Table? = isLook && register is PartnerRegister ? try? PartnerRegister.table(content, name: fileName) : nil
        let next = try await database.transaction { [register] tx -> String? in
            let school: UUID = try visit.school(among: tx.deskSchools(of: visit.viewer), in: tx)
            // A partner's register may name accounts of all her schools.
            var schools = try tx.deskSchools(of: visit.viewer.at(nil))
            if let statement = register as? BankStatement {
                if let refusal = try statement.refusalAsCaterers(at: schools, in: tx) {
                    throw FieldErrors([place: refusal.filled(visit.tr(refusal.text))])
                }
                if isLook {
                    return try ListDoor.registers.keep(
                        document: statement.withoutExcerpts, named: fileName, school, about: partner.name, for: visit, in: tx)
                }
                schools = try statement.reach(from: school, among: schools, in: tx)
            } else if let register = register as? PartnerRegister {
                let all = Array(Set(register.lines.map(\.day) + days))
                if try tx.speaksOfOthers(register, of: partner, days: all, than: schools) { return nil }
                if let table { return try ListDoor.registers.keep(table, school, about: partner.name, for: visit, in: tx) }
            }
            let bringer = RegisterBringer(school: school, desks: schools, person: visit.viewer.personID)
            let report: CellAccount = try register.bringAndReport(
                of: partner, file: fileName, days: days, by: bringer, in: tx, at: visit.now)
            try Self.keep(report, of: fileName, school, visit, in: tx)
            return Routes.address("/ledger/desk/registers", query: ["lines": register.listed.count])
        }
        guard let next else {
            throw FieldErrors([place: visit.tr("It speaks of accounts of other schools too: the operator brings it in by a command.")])
        }
        return .seeOther(next)
    }

    /// Keeps what a register's file had beside its payments, without the cells themselves (D-05).
    private static func keep(_ account: CellAccount, of name: String, _ school: UUID, _ visit: Visit, in tx: borrowing Transaction) throws {
        let file = FormFile(name: name, content: Data())
        let id = try ImportedList.keep(file, at: door, school, about: "", by: visit.viewer.personID, now: visit.now, in: tx)
        try ImportedList.read(id, at: door, school, in: tx)?.loadOnce(at: visit.now, in: tx) {
            ListOutcome([], isNews: true, bad: [], account: account.withoutExcerpts)
        }
    }

    func credit(_ visit: Visit) async throws -> Answer {
        let (school, number) = (try visit.uuid("school"), try visit.parameter("number"))
        guard let partner = try await visit.formReader()[Self.inputs.partner] else { throw Problem.notFound }
        let put = CreditByRegister(partner: partner, number: number, schoolID: school)
        do {
            _ = try await database.transaction { [outbox] in try put.run(in: $0, outbox, at: visit.now) }
        } catch DecidePayment.Refusal.maybeCredited {
            return .seeOther(PaymentRow.address(number, of: partner, at: school))
        } catch is DecidePayment.Refusal {
            throw FieldErrors([Self.notCredited: visit.tr("This payment is settled already. Nothing was changed.")])
        } catch let refusal as PartnerRefusal {
            let reason =
                switch refusal {
                case .paymentNotFound, .accountNotFound: throw Problem.notFound
                case .accountClosed: visit.tr("The account is closed: the pupil has left the school.")
                case .cancelled: visit.tr("The partner has taken this payment back: settle it with him.")
                default: visit.tr("The number has come before with another sum or account: settle it with the partner.")
                }
            throw FieldErrors([Self.notCredited: reason])
        }
        return .seeOther("/ledger/desk/registers")
    }
}
