import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Tables

/// Lists about pupils: marks, absences, or words of their teachers.
package enum PupilList: String, Sendable {
    /// `pupil_number,date,number,subject,value,weight,work,comment`
    case marks
    /// `pupil_number,date,number,state`; without a number the whole day is meant.
    case absences
    /// `pupil_number,date,text,for,subject,teacher`, where `for` is `parents` (a remark, JR-15) or `both` (a comment, JR-16).
    case remarks

    var columns: [String] {
        switch self {
        case .marks: ["pupil_number", "date", "value"]
        case .absences: ["pupil_number", "date", "state"]
        case .remarks: ["pupil_number", "date", "text", "for"]
        }
    }

    static let fields = ["date", "number", "subject", "value", "weight", "work", "comment", "state", "text", "for", "teacher"]
}

/// Whom a line is about.
package struct ListedPupil: Sendable {
    let id: UUID
    let school: UUID
    let schoolClass: UUID

    package init(id: UUID, school: UUID, schoolClass: UUID) {
        self.id = id
        self.school = school
        self.schoolClass = schoolClass
    }
}

/// One line about a known pupil.
struct PupilLine: Sendable {
    let list: PupilList
    let fields: [String: String]
    let pupil: ListedPupil

    /// Why a line is not taken.
    struct Refused: Error {
        let reason: String
        init(_ reason: String) { self.reason = reason }
    }

    var day: Day? { fields["date"].flatMap { Day($0) } }

    /// Takes lines all at once, with a few statements however many they are.
    ///
    /// - Returns: why lines were not taken, by their places, and what later lines have replaced.
    static func take(
        _ lines: [PupilLine], school: UUID, at now: Date, in transaction: borrowing Transaction, outbox: Outbox
    ) throws -> (refused: [Int: String], account: CellAccount) {
        var refused: [Int: String] = [:]
        var known: [(place: Int, line: PupilLine, day: Day)] = []
        let timetable = try SchoolTimetable.of(school: school, in: transaction)
        let time = try ListedTime(now, timetable, in: transaction)
        let places = try ListedPlaces(
            of: Array(Set(lines.map(\.pupil.id))), timetable, today: time.today, in: transaction)
        for (place, line) in lines.enumerated() {
            guard let day = line.day else {
                refused[place] = "«\(line.fields["date"] ?? "")» is no day like 2026-11-20"
                continue
            }
            // A remark needs no lesson.
            let anyway: UUID? = line.list == .remarks ? line.pupil.schoolClass : nil
            guard let schoolClass = places.schoolClass(of: line.pupil, on: day) ?? anyway else {
                refused[place] = "the pupil was in no class of this school on \(day)"
                continue
            }
            let pupil: ListedPupil = ListedPupil(id: line.pupil.id, school: school, schoolClass: schoolClass)
            known.append((place, PupilLine(list: line.list, fields: line.fields, pupil: pupil), day))
        }
        let held = try HeldLessons(timetable, known.map { ($0.line.pupil.schoolClass, $0.day) }, in: transaction)
        var cells = try CellLines(
            held, time, places, known.filter { $0.line.list != .remarks }.map { ($0.line, $0.day) }, in: transaction)
        var words = try RemarkLines(held, time, known.map(\.line).filter { $0.list == .remarks }, in: transaction)
        for (place, line, day) in known {
            do throws(Refused) {
                if line.list == .remarks { try words.add(line, on: day) } else { try cells.add(line, on: day) }
            } catch {
                refused[place] = error.reason
            }
        }
        try cells.write(school: school, in: transaction, outbox: outbox)
        try words.write(school: school, in: transaction, outbox: outbox)
        return (refused, cells.account)
    }
}

/// Takes marks, absences or remarks from a list; a line about somebody unknown waits for him.
package struct ImportPupilList {
    let list: PupilList
    let table: NamedRows

    package init(list: PupilList, table: NamedRows) {
        self.list = list
        self.table = table
    }

    package func run(school: UUID, at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws -> ImportReport {
        var report = ImportReport(table, columns: list.columns)
        let pupils = Dictionary(
            try Directory.pupils(ofSchool: school, in: transaction).compactMap { child in
                child.rosterNumber.map { ($0, child) }
            }, uniquingKeysWith: { first, _ in first })
        let leavers: [String: ListedPupil] = try ListedPupil.leavers(of: school, in: transaction)
        var lines: [(number: Int, line: PupilLine)] = []
        var waiting: [(pupil: String, fields: [String: String])] = []
        for row in table.rows {
            let number = row["pupil_number"]
            guard !number.isEmpty else {
                report.refuse(row.line, "the pupil's number is missing")
                continue
            }
            let fields = Dictionary(
                PupilList.fields.compactMap { row[$0].isEmpty ? nil : ($0, row[$0]) }, uniquingKeysWith: { $1 })
            if pupils[number] == nil, let leaver = leavers[number] {
                lines.append((row.line, PupilLine(list: list, fields: fields, pupil: leaver)))
                continue
            }
            guard let child = LostZeros.find(number, in: pupils) else {
                waiting.append((number, fields))
                continue
            }
            guard let schoolClass = child.classID else {
                report.refuse(row.line, "pupil \(number) is in no class")
                continue
            }
            lines.append((row.line, PupilLine(list: list, fields: fields, pupil: ListedPupil(id: child.id, school: school, schoolClass: schoolClass))))
        }
        if !waiting.isEmpty {
            try transaction.execute(
                """
                insert into waiting_line (school_id, person_number, list, fields)
                select \(school), number, \(list.rawValue), fields
                from unnest(\(waiting.map(\.pupil)), \(waiting.map { JSON($0.fields) })) as listed (number, fields) on conflict do nothing
                """)
        }
        report.waiting = waiting.count
        let (refused, account) = try PupilLine.take(lines.map(\.line), school: school, at: now, in: transaction, outbox: outbox)
        report.account.add(account)
        for (place, reason) in refused { report.refuse(lines[place].number, reason) }
        report.bad.sort()
        report.taken = lines.count - refused.count
        return report
    }
}

/// Lines that waited for their pupils.
package enum WaitingLines {
    /// Takes what can be taken now; the rest goes on waiting, for the timetable that it needs may still come.
    ///
    /// - Parameter pupil: the one who has just arrived, whom Directory need not know yet; nil for all who are known by now.
    /// - Returns: how many lines were taken.
    package static func apply(
        school: UUID, arrived: (number: String, pupil: ListedPupil)? = nil, at now: Date,
        in transaction: borrowing Transaction, outbox: Outbox
    ) throws -> Int {
        let number = arrived?.number
        let rows = try transaction.rows(
            """
            select id, person_number, list, fields from waiting_line
            where school_id = \(school) and (\(number)::text is null or person_number = \(number)) order by id for update
            """, as: Int64.self, String.self, String.self, JSON<[String: String]>.self)
        guard !rows.isEmpty else { return 0 }
        var pupils = arrived.map { [$0.number: $0.pupil] } ?? [:]
        if arrived == nil {
            for child in try Directory.pupils(ofSchool: school, in: transaction) {
                guard let number = child.rosterNumber, let schoolClass = child.classID else { continue }
                pupils[number] = ListedPupil(id: child.id, school: school, schoolClass: schoolClass)
            }
        }
        let found = rows.compactMap { id, number, list, fields -> (id: Int64, line: PupilLine)? in
            guard let pupil = pupils[number], let list = PupilList(rawValue: list) else { return nil }
            return (id, PupilLine(list: list, fields: fields.value, pupil: pupil))
        }
        guard !found.isEmpty else { return 0 }
        let refused = try PupilLine.take(found.map(\.line), school: school, at: now, in: transaction, outbox: outbox).refused
        let taken = found.indices.filter { refused[$0] == nil }.map { found[$0].id }
        try transaction.execute("delete from waiting_line where id = any(\(taken))")
        return taken.count
    }
}
