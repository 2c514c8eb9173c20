import ArgumentParser
import Foundation
import Kernel
import Tables
import Support
import Testing

@testable import Ledger

@Suite("The file of a register") struct RegisterFileTests {
    @Test("import-register refuses a file over the limit before it opens the database", arguments: ["1;2026-11-20;0270000001;35\n", " \n"])
    func overLimit(line: String) async throws {
        let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).csv")
        defer { try? FileManager.default.removeItem(at: file) }
        try Data(String(repeating: line, count: TableLimits.bytes / line.utf8.count + 1).utf8).write(to: file)
        let refused = await #expect(throws: FileRefused.self) { try await ImportRegisterCommand.parse(["bank", file.path]).run() }
        expectEqual(refused?.isTooLarge, true)
    }

    @Test("An empty file is the register of a day without payments")
    func empty() throws {
        for text in ["", " \r\n"] {
            let register = try PartnerRegister.read(Data(text.utf8), name: "register.csv")
            #expect(register.lines.isEmpty && register.faults.isEmpty)
        }
    }

    @Test("A day's total is compared with its own lines, and a count that differs does not refuse the register") func totals() {
        let rows: String = "txn_id;date;account;sum\n7;20.11.2026;0270000001;100\nИтого;;;100\n8;21.11.2026;0270000001;50\n"
        expect(PartnerRegister(rows + "Итого;;;50\nВсего;;;150\n").faults.isEmpty)
        expectEqual(PartnerRegister(rows + "Итого;;;60\n").faults.map(\.line), [5])
        let counted: PartnerRegister = PartnerRegister(rows + "Всего платежей: 3;;;150\n")
        expect(counted.faults.isEmpty && counted.account.guesses.map(\.values) == [["5", "3", "2"]])
    }

    @Test("A pasted register is read like a file: with Russian headings, tabs and a total")
    func pasted() {
        let register = PartnerRegister("Номер платежа\tДата\tЛицевой счёт\tСумма\n7\t20.11.2026\t0270000001\t1 250,00\nИтого\t\t\t1250\n")
        expect(register.faults.isEmpty && register.lines.map(\.amount) == [Money(kopecks: 125_000)])
    }
}
