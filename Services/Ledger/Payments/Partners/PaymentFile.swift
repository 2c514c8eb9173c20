import Foundation
import Kernel
import Postgres
import Tables

/// A partner's register or a bank's statement, for the command and the form that take either.
protocol PaymentFile: Sendable {
    /// Its incoming payments.
    var listed: [PartnerRegister.Line] { get }
    /// With any of them nothing is brought in.
    var faults: [PartnerRegister.Fault] { get }
    /// What of the file was not used, and what was guessed.
    var account: CellAccount { get }

    /// Brings the file in without a preview, and returns its report.
    ///
    /// - Parameter days: days that a register speaks of though no line of it does.
    func bringAndReport(
        of partner: Partner, file: String, days: [Day], by bringer: RegisterBringer, in tx: borrowing Transaction, at now: Date
    ) throws -> CellAccount
}

extension PaymentFile {
    /// The faults as sentences with the number of the line.
    var damage: [String] { faults.map { $0.line > 0 ? "line \($0.line): \($0.why)" : "\($0.why)" } }
}

enum PaymentFiles {
    static func read(_ content: Data, name: String, within budget: TableBudget = .page) throws(FileRefused) -> any PaymentFile {
        if let file = try? TableFile(content, name: name, within: budget), let statement = try StatementFile.read(file) { return statement }
        return try PartnerRegister.read(content, name: name, within: budget)
    }
}
