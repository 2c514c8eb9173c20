import Foundation
public import Postgres
import Tables
public import Web

/// Tells long lists from usual ones, at no more than the cost of a usual one. A usual list has at most a twentieth of an upload's budget.
enum LongList {
    static let usualRows: Int = 2_500
    static let usualCells: Int = 50_000
    static let usualBytes: Int = 1 << 20

    /// Whether a file holds more than a usual list. A small workbook may unfold into a long one, so it is read within the smaller budget.
    static func isLong(_ content: Data) -> Bool {
        guard content.count <= usualBytes else { return true }
        do throws(FileRefused) {
            let budget: TableBudget = TableBudget.page.limited(rows: usualRows, cells: usualCells, text: usualBytes)
            guard try TableFile(content, name: "", within: budget).form == .text else { return false }
        } catch {
            if error.isTooLarge { return true }
        }
        // What is no workbook may be a text, a timetable in XML or a ZIP of OneRoster.
        guard let archive: Archive = Archive(content, within: .page) else { return isLong(text: content) }
        var texts: Data = Data()
        for name in archive.names where name.lowercased().hasSuffix(".csv") {
            do throws(FileRefused) { texts += try archive.content(of: name, limit: usualBytes - texts.count) ?? Data() } catch {
                return true
            }
        }
        return isLong(text: texts)
    }

    /// Whether a request sends a long list, or names a stored one in its path, its query or its form.
    static func isConcerned(by visit: Visit, _ database: Database) async throws -> Bool {
        // The route's handler refuses a form that cannot be read.
        let form: Form = (try? await visit.formReader().form) ?? Form(values: [:])
        let values: [String] = Array(form.values.values.joined()) + Array(visit.queryReader.form.values.values.joined())
        let texts: [Data] = values.filter { $0.utf8.count > usualRows }.map { Data($0.utf8) }
        let carried: [Data] = CarriedFile.file(in: form).map { [$0.content] } ?? []
        let sent: [Data] = form.files.values.compactMap { $0.first?.content } + carried + texts
        // No import reads more than a file and a text, and measuring many files would be heavy work itself.
        guard sent.count <= 2 else { return true }
        if !sent.isEmpty, try await BackgroundThread.run({ sent.contains { isLong($0) } }) { return true }
        let path: String = visit.path.removingPercentEncoding ?? visit.path
        let words: [String] = path.split { $0 == "/" || $0 == "." }.map(String.init) + values
        let named: [UUID] = words.compactMap { UUID(uuidString: $0.trimmingCharacters(in: .whitespacesAndNewlines)) }
        return try await database.rows("select exists (select from brought_list where id = any(\(named)) and is_long)", as: Bool.self)
            == [true]
    }

    private static func isLong(text: Data) -> Bool {
        var counts: [Int] = [Int](repeating: 0, count: 256)
        for byte in [UInt8](text) { counts[Int(byte)] += 1 }
        return "\r\n".utf8.contains { counts[Int($0)] > usualRows } || "\t;,|".utf8.contains { counts[Int($0)] > usualCells }
    }
}

extension RouteBook {
    /// Declares the form at this path and the routes below it as the steps of an import.
    ///
    /// Each waits for its user's turn, and is answered in the background if its list is long.
    public mutating func markImport(from path: String, _ database: Database) {
        markHeavy(from: path) { try await LongList.isConcerned(by: $0, database) }
    }
}

extension Transaction {
    /// Gives the transaction of a long list more time than a page has, for each statement and between two.
    public func allowTime(for visit: Visit) throws {
        guard visit.isAboutLongList else { return }
        try setStatementTimeout(.seconds(300))
        // A plan that was made while a table was small would read all of it for each row that the list adds.
        try script(
            """
            set local idle_in_transaction_session_timeout = '5min';
            set local enable_seqscan = off; set local jit = off; discard plans
            """)
    }
}
