import Tables

/// Untis' export `GPU001.TXT`: no header, and a line for each hour with lesson number, class, teacher, subject, room,
/// day and period.
enum UntisFile {
    /// Whether the sheet is an Untis export, judged by most of its first 20 lines.
    static func isOne(_ sheet: Sheet) -> Bool {
        let first = sheet.rows.prefix(20)
        return first.count { row in [0, 5, 6].allSatisfy { Int(row[$0]) != nil } && row[3].contains(where: \.isLetter) } * 2 > first.count
    }

    static func read(_ sheet: Sheet) throws(FileTimetable.Refused) -> FileTimetable {
        guard sheet.rows.count + sheet.damage.count <= FileTimetable.maximumLessons else { throw .tooManyLessons }
        var timetable = FileTimetable(left: sheet.damage.map { .init(place: $0.row, reason: .damaged, what: "") })
        var found: [FoundLesson] = []
        for row in sheet.rows {
            func leave(_ reason: FileTimetable.Left.Reason) {
                timetable.left.append(.init(place: row.number, reason: reason, what: row.cells.prefix(7).joined(separator: " ")))
            }
            func names(_ column: Int) -> [String] { row[column].split(separator: "~").map(String.init) }
            guard !names(1).isEmpty else { leave(.noClass); continue }
            guard !row[3].isEmpty else { leave(.noSubject); continue }
            guard let day = Int(row[5]), (1...7).contains(day) else { leave(.noDay); continue }
            guard let number = Int(row[6]), (0...14).contains(number) else { leave(.noHour); continue }
            found.append(
                FoundLesson(
                    place: row.number, classes: names(1), group: nil, weekday: day, hour: .numbers(number...number), subject: row[3],
                    teachers: names(2), rooms: names(4)))
        }
        timetable.account.guess(Sentence("The file is read as GPU001 of Untis: class, teacher, subject, room, day and lesson."))
        let width = sheet.rows.map(\.cells.count).max() ?? 0
        for column in (0..<width).filter({ !(1...6).contains($0) }) {
            timetable.account.skip(
                column: "", at: column, values: sheet.rows.map { $0[column] }, why: Sentence("Only Untis itself needs this column."))
        }
        timetable.add(found) { _, _, _ in nil }
        timetable.nameParts()
        return timetable
    }
}
