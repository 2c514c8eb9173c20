import Directory
import Foundation
import Kernel
import Postgres
import Web

extension DeskPage {
    /// Returns the desk as the accountant's first page: until she looks an account up, it lists what waits for her.
    static func withWaiting(for visit: Visit, _ database: Database) async throws -> DeskPage {
        try await DeskPage(for: visit, database) { try queues(for: visit, in: $0) }
    }

    /// Adds up the schools' lines that lead to one page. A line that leads to one of several schools names it.
    private static func queues(for visit: Visit, in tx: borrowing Transaction) throws -> Queues {
        let all: [UUID] = try tx.deskSchools(of: visit.viewer.at(nil))
        let schools: [UUID] = all.filter(visit.viewer.isAt)
        let others: [UUID] = all.filter { !schools.contains($0) }
        var lines: [WaitingLine] = []
        var verdicts: [String] = []
        for school in schools {
            let name: String? = try schools.count > 1 ? Directory.school(school, in: tx)?.name : nil
            let bank: BankAgreement? = try BankAgreement(of: school, on: visit.today, in: tx)
            if let verdict = bank?.verdict(visit) { verdicts.append(name.map { "\($0): \(verdict)" } ?? verdict) }
            for line in try AccountantsQueues(school: school, bank: bank, visit: visit, others: others).lines(in: tx) where line.count > 0 {
                if let same = lines.firstIndex(where: { $0.address == line.address && $0.title == line.title }) {
                    let count: Int = lines[same].count + line.count
                    lines[same] = WaitingLine(title: line.title, count: count, address: line.address)
                } else if let name, line.address.contains(school.text) {
                    lines.append(WaitingLine(title: "\(line.title) · \(name)", count: line.count, address: line.address))
                } else {
                    lines.append(line)
                }
            }
        }
        return Queues(lines: lines, bankVerdicts: verdicts, allSchools: all.count > 1 ? AccountantsSchoolsPage.address : nil)
    }
}
