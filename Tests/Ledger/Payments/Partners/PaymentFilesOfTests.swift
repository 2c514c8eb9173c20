import Foundation
import Tables
import Testing

@testable import Ledger

extension BankStatement {
    /// Reads a file that must be a statement.
    static func read(_ file: Data) throws -> BankStatement { try #require(try PaymentFiles.read(file, name: "") as? BankStatement) }
}

extension PartnerRegister {
    /// Reads a text; what refuses it is a fault of the register as a whole.
    init(_ text: String) {
        do { self = try Self.read(Data(text.utf8), name: "") } catch {
            self = PartnerRegister(lines: [], faults: [Fault(line: 0, why: error.sentence)])
        }
    }
}
