import Foundation
import Kernel
import Postgres
import Tables

extension PartnerRegister {
    /// Brings the file in without a preview, and returns its report, which names the recognised lines as a preview does.
    func bringAndReport(
        of partner: Partner, file: String, days: [Day] = [], by bringer: RegisterBringer, in tx: borrowing Transaction, at now: Date
    ) throws -> CellAccount {
        try tx.lockRegisters()
        // The operator keeps no desk, so his report reads the queue of the school that he names.
        var reader: RegisterBringer = bringer
        reader.desks = bringer.desks ?? bringer.school.map { [$0] }
        let statement: LoadedStatement? = try isStatement ? LoadedStatement(before: self, of: partner, by: reader, in: tx) : nil
        try bring(of: partner, file: file, days: days, by: bringer, in: tx, at: now)
        guard let statement else { return account }
        let found: RecognisedLines = try RecognisedLines(of: self, keys: statement.lineKeys, at: bringer.school, in: tx)
        let left: LoadedStatement.Waiting = try statement.waiting(in: tx, at: now)
        var report: CellAccount = account
        report.withdraw(found.withdrawn + statement.notesSettled(in: self, by: left))
        if found.matchedDebits > 0 { report.guess(Sentence("Outgoing payments matched to orders: %@.", "\(found.matchedDebits)")) }
        for note in found.remarks + found.doubts { report.guess(note) }
        return report
    }
}
