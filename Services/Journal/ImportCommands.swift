import ArgumentParser
import Directory
import Foundation
import JournalCore
import Kernel
import Lists
import Postgres
import Service
import Tables

struct ListOptions: ParsableArguments {
    @OptionGroup var options: ServiceOptions

    @Argument(help: "The file.")
    var file: String

    @OptionGroup var school: SchoolOption

    func table(_ kind: TableKind) throws -> NamedRows { try NamedRows(contentsOfFile: file, as: kind) }

    /// Takes a list in one transaction, announces what it changed and prints what became of it.
    func take(
        announce: Bool = true, _ body: @escaping @Sendable (Parts, UUID, borrowing Transaction) throws -> ImportReport
    ) async throws {
        let report = try await withParts(of: JournalService.self, options) { [school] parts in
            let id: UUID = try await school.chosen(in: parts.database)
            let (report, told) = try await parts.database.transaction { tx in
                // A year's lessons are put together for longer than a page may leave the server waiting.
                try tx.execute("set local idle_in_transaction_session_timeout = '10min'")
                let following: FollowLessons? = announce ? try FollowLessons(school: id, in: tx) : nil
                let report = try body(parts, id, tx)
                try following?.run(at: Date(), in: tx, outbox: parts.outbox)
                try GroupStates.tell(in: tx, outbox: parts.outbox)
                let told = announce ? try AnnounceClassDays(school: id).run(at: Date(), in: tx, outbox: parts.outbox) : 0
                return (report, told)
            }
            print(report.text)
            if announce { print("\(told) days of classes announced") }
            for line in report.account.lines { print(line) }
            return report
        }
        let refused: [String] = report.bad.sorted().map { bad in
            let place: String = report.sheetRows[bad.line].map { " \($0)" } ?? "\(bad.line)"
            return "\(file):\(place): \(bad.reason)"
        }
        try RefusedLines.report(refused)
    }
}

/// `journal import-bells FILE`
struct ImportBellsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-bells", abstract: "When lessons begin and end: number,starts,ends.")
    @OptionGroup var list: ListOptions

    func run() async throws {
        let table = try list.table(ListKind.bells)
        try await list.take { try ImportBells(table: table).run(school: $1, in: $2) }
    }
}

/// `journal import-terms FILE`
struct ImportTermsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-terms", abstract: "The parts of the school year: name,starts,ends,grades.")
    @OptionGroup var list: ListOptions

    func run() async throws {
        let table = try list.table(ListKind.terms)
        try await list.take { try ImportTerms(table: table).run(school: $1, in: $2) }
    }
}

/// `journal import-calendar FILE`
struct ImportCalendarCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-calendar",
        abstract: "Holidays and moved days: date,works_as,name, where works_as is mon … sun or holiday.")
    @OptionGroup var list: ListOptions

    func run() async throws {
        let table = try list.table(ListKind.calendar)
        try await list.take { try ImportCalendar(table: table).run(school: $1, in: $2) }
    }
}

/// `journal copy-year --from SCHOOL --to SCHOOL …`
struct CopyYearCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "copy-year", abstract: "Copy terms, holidays and bells from one school to others.",
        discussion: "The parts are terms, holidays and bells. A school keeps what it has, unless --replace names the part.")
    @OptionGroup var options: ServiceOptions
    @OptionGroup var copying: CopyOptions

    func run() async throws {
        try await withParts(of: JournalService.self, options) { try await copying.run($0.database, $0.outbox, read: YearTemplate.read) }
    }
}

/// From when a timetable holds that does not say so itself.
private let beginning = """
    What was before the first day stays as it was. Without a day it holds from today, for a class that had no lessons yet from the \
    first day of the school year.
    """

private func schoolDay(_ text: String) throws -> Day {
    guard let day = Day(text) else { throw ValidationError("«\(text)» is no day like 2027-01-11") }
    return day
}

/// `journal import-timetable FILE`
struct ImportTimetableCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-timetable",
        abstract: "The lessons of a week: class,day,number,subject,teacher,room; a class that is named is replaced.",
        discussion: beginning)
    @OptionGroup var list: ListOptions
    @Option(help: "The first day on which it holds, like 2027-01-11.", transform: schoolDay) var from: Day?

    func run() async throws {
        let timetable = ImportTimetable(table: try list.table(ListKind.timetable))
        try await list.take { [from] in try timetable.run(school: $1, from: from, in: $2) }
    }
}

/// `journal import-xhstt FILE --map MAP`
struct ImportXHSTTCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-xhstt", abstract: "The lessons of a week from an XHSTT archive.",
        discussion: """
            MAP is kind,reference,name: for each class, teacher, course and room of the archive what it is called here \
            (class 7Б, staff number S014, subject, room). Bad placements are counted from 1 as the solution lists them. \(beginning)
            """)
    @OptionGroup var list: ListOptions
    @Option(help: "The names of the archive and ours.") var map: String
    @Option(help: "Which solution of the archive, 1 for the first.") var solution = 1
    @Option(help: "The first day on which it holds, like 2027-01-11.", transform: schoolDay) var from: Day?

    func run() async throws {
        let archive = try XHSTTTimetable(TableFile.bytes(atPath: list.file), solution: max(0, solution) - 1)
        let timetable = ImportTimetable(archive: archive, map: try NamedRows(contentsOfFile: map, as: ListKind.archiveNames))
        try await list.take { [from] in try timetable.run(school: $1, from: from, in: $2) }
    }
}

/// What lists say of earlier days; the help of each command that takes some.
private let history = """
    What belongs to a day before today is history: it stands in diary and feed at its lesson's time and raises no alert and no daily letter. \
    Bringing the same list in again changes nothing.
    """

/// `journal import-lessons FILE`
struct ImportLessonsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-lessons", abstract: "Topics and homework: class,date,number,subject,topic,homework,due.",
        discussion: """
            An earlier lesson is taken as listed even if the timetable has changed since; bring lessons before marks and absences, so that \
            these find them. due is the day for which the homework is, if known. An empty cell changes nothing. \(history)
            """)
    @OptionGroup var list: ListOptions

    func run() async throws {
        let lessons = ImportLessons(table: try list.table(ListKind.lessons))
        try await list.take(announce: false) { try lessons.run(school: $1, at: Date(), in: $2, outbox: $0.outbox) }
    }
}

/// `journal import-remarks FILE`
struct ImportRemarksCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-remarks", abstract: "Teachers' words about pupils: pupil_number,date,text,for,subject,teacher.",
        discussion: """
            for is parents (a remark, which no pupil reads) or both (a comment). teacher is a staff number, or a name where he is on no list \
            any more. \(history)
            """)
    @OptionGroup var list: ListOptions

    func run() async throws {
        let remarks = ImportPupilList(list: .remarks, table: try list.table(ListKind.remarks))
        try await list.take(announce: false) { try remarks.run(school: $1, at: Date(), in: $2, outbox: $0.outbox) }
    }
}

/// `journal import-marks FILE`
struct ImportMarksCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-marks", abstract: "Marks: pupil_number,date,number,subject,value,weight,work,comment.",
        discussion: history)
    @OptionGroup var list: ListOptions

    func run() async throws {
        let marks = ImportPupilList(list: .marks, table: try list.table(ListKind.marks))
        try await list.take(announce: false) { try marks.run(school: $1, at: Date(), in: $2, outbox: $0.outbox) }
    }
}

/// `journal import-absences FILE`
struct ImportAbsencesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-absences",
        abstract: "Absences: pupil_number,date,number,state (absent, excused, late); without a number the whole day.",
        discussion: history)
    @OptionGroup var list: ListOptions

    func run() async throws {
        let absences = ImportPupilList(list: .absences, table: try list.table(ListKind.absences))
        try await list.take(announce: false) { try absences.run(school: $1, at: Date(), in: $2, outbox: $0.outbox) }
    }
}

/// `journal import-results FILE`
struct ImportResultsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-results", abstract: "Marks of periods and years: pupil_number,year,grade,part,subject,value,date.",
        discussion: """
            year is when the school year began (2025), part the number of a period, or year, exam, final. value is 5 to 2, н/а, осв, зач or \
            незач; date, when it was set, may be left out. Earlier results are history: they raise no alert and no daily letter. Bringing the same \
            list in again changes nothing.
            """)
    @OptionGroup var list: ListOptions

    func run() async throws {
        let results = ImportResults(table: try list.table(ListKind.results))
        try await list.take(announce: false) { try results.run(school: $1, at: Date(), in: $2, outbox: $0.outbox) }
    }
}
