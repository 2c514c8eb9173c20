import ArgumentParser
import Foundation
import Kernel
import Postgres
import Service
import Tables

/// `ledger import-register`: a partner's daily register, to be compared with what came (AC-03).
struct ImportRegisterCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-register", abstract: "Bring in a partner's daily register; the accountant sees what differs.",
        discussion: "CSV in UTF-8 or windows-1251 with a header: txn_id,date,account,sum; or a bank's statement in 1CClientBankExchange. A register replaces what was known of its days; a statement adds to it. A damaged file changes nothing.")

    @Argument(help: "The partner's short name.") var partner: String
    @Argument(help: "The register.", completion: .file()) var file: String
    @Option(help: "A day that it speaks of though nothing was paid on it, as 2026-11-20.") var day: [String] = []
    @Flag(help: "Put payments that never came by themselves on their accounts, as of banks that send registers only.") var credit = false
    @OptionGroup var school: SchoolOption
    @OptionGroup var options: ServiceOptions

    func run() async throws {
        let register = try PaymentFiles.read(TableFile.bytes(atPath: file), name: file, within: .command)
        guard register.damage.isEmpty else {
            for sentence in register.damage.prefix(20) { print(sentence) }
            throw ValidationError("nothing was brought in: \(register.damage.count) faults.")
        }
        let days = try day.map { text in
            guard let day = Day(text) else { throw ValidationError("«\(text)» is no day.") }
            return day
        }
        let name = URL(fileURLWithPath: file).lastPathComponent
        let (report, credited, held) = try await withParts(of: LedgerService.self, options) { parts -> (CellAccount, Int, Int) in
            guard let partner = try await parts.database.read({ try $0.partners().first { $0.name == partner } }) else {
                throw ValidationError("no partner is called «\(partner)».")
            }
            let bringer = RegisterBringer(school: try await school.named(in: parts.database))
            let (report, unplaced) = try await parts.database.transaction { tx -> (CellAccount, Int?) in
                let report: CellAccount = try register.bringAndReport(of: partner, file: name, days: days, by: bringer, in: tx, at: Date())
                let unplaced: Int? = try tx.first(
                    "select count(*) from register_line where partner_id = \(partner.id) and school_id is null", as: Int.self)
                return (report, unplaced)
            }
            if let unplaced, unplaced > 0 {
                print("\(unplaced) payments belong to no known school: run it again with --school.")
            }
            guard credit else { return (report, 0, 0) }
            let waiting = try await parts.database.read { try $0.creditableByRegister(of: partner) }
            var count = 0
            for line in waiting {
                let put = CreditByRegister(partner: partner.name, number: line.number, schoolID: line.schoolID)
                if try await put.runUnlessRefused(in: parts.database, parts.outbox, at: Date()) { count += 1 }
            }
            guard (register as? BankStatement)?.excess != nil else { return (report, count, 0) }
            return (report, count, try await parts.database.read { try HeldPayments.count(of: partner, in: $0) })
        }
        for line in report.lines { print(line) }
        if credit { print("\(credited) payments were put on their accounts by the register.") }
        print("\(register.listed.count) payments of \(partner), \(register.listed.map(\.amount).total) in all.")
        guard held > 0 else { return }
        print("\(held) payments wait for the accountant, because their statement exceeds its own total.")
        throw RefusedLines.status
    }
}
