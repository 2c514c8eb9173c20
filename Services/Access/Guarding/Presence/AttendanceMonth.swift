import Directory
import Foundation
import Kernel
import Postgres
import Web

/// One child's month as a calendar, with the time spent at school.
struct AttendanceMonth: Encodable, Sendable, Equatable {
    struct Weekday: Encodable, Sendable, Equatable {
        let short: String
        let name: String
    }

    /// A day of the calendar grid; padding before the first or after the last day has no number.
    struct Cell: Encodable, Sendable, Equatable {
        var number: String?
        /// The time at school: `6:05`, with `?` where a swipe is missing; a dash or «дома» on a school day without a passage.
        var sign: String?
        /// The cell's content in words.
        var said: String?
        /// The URL of the day's week; nil for a day without passages.
        var address: String?
        var isOff = false
        var isToday = false
        var isIncomplete = false
    }

    struct Week: Encodable, Sendable, Equatable {
        let cells: [Cell]
    }

    /// The HTML ID of this part of the page.
    let id: String
    /// The month's total: «Декабрь: 15 дней, 82 ч 10 мин».
    let summary: String
    /// A sentence on how many days lack an entry or exit; nil if none do.
    let incomplete: String?
    let isOpen: Bool
    let months: Pager
    let weekdays: [Weekday]
    let weeks: [Week]
}

extension AttendanceMonth {
    /// The query parameter `?month=2026-11`.
    static let asked = Input.line("month", maximumLength: 7).converted(.tr("Choose one."), read: { Month($0) }, written: { $0.iso })

    /// What each of these days is for each child, by the calendar of the school and class that he has on that day.
    static func learningDays(
        of children: [ChildRecord], among days: [Day], in tx: borrowing Transaction
    ) throws -> [UUID: [Day: LearningDay]] {
        let stays = Dictionary(grouping: try Directory.stays(ofPupils: children.map(\.id), includingComing: true, in: tx), by: \.personID)
        func place(of child: ChildRecord, on day: Day) -> (school: UUID, schoolClass: UUID?) {
            let stay = stays[child.id]?.first { day <= $0.until ?? day }
            return stay.map { ($0.schoolID, $0.classID) } ?? (child.schoolID, child.classID)
        }
        var calendars: [UUID: SchoolDays] = [:]
        for school in Set(children.flatMap { child in days.map { place(of: child, on: $0).school } }) {
            calendars[school] = try Directory.schoolDays(of: school, in: tx)
        }
        return children.reduce(into: [:]) { found, child in
            for day in days {
                let (school, schoolClass) = place(of: child, on: day)
                // No period or lesson names the school as a class, so a child without a class gets the school's common days.
                found[child.id, default: [:]][day] = calendars[school]?.learningDay(day, of: schoolClass ?? school, pupil: child.id)
            }
        }
    }

    /// - Parameter address: builds the page's URL for a week, a month and a fragment.
    init(
        _ month: Month, of child: ChildRecord, _ times: [Day: TimeAtSchool], learningDays: [Day: LearningDay],
        isOpen: Bool, for visit: Visit,
        address: (_ week: Day?, _ month: Month, _ fragment: String) -> String
    ) {
        let first = month.first
        let today = visit.today
        let part = "month-\(child.id.text)"
        let own = times.filter { month.contains($0.key) }.values
        let name = visit.format.month(first, thisYear: today.year)
        let title = name.prefix(1).uppercased() + name.dropFirst()
        id = part
        let minutes: Int = own.map(\.minutes).reduce(0, +)
        let lacking = own.count(where: \.isIncomplete)
        let sum = [visit.trn(own.count, "%d day at school", "%d days at school"), visit.duration(minutes, isAtLeast: lacking > 0)]
        summary = "\(title): " + (own.isEmpty ? visit.tr("no gate records") : sum.filter { !$0.isEmpty }.joined(separator: ", "))
        incomplete =
            lacking == 0
            ? nil
            : visit.trn(
                lacking, "On %d day an entry or an exit is missing: that time is not counted.",
                "On %d days an entry or an exit is missing: that time is not counted.")
        self.isOpen = isOpen
        months = Pager(
            visit.tr("Month of %@", child.name?.given ?? child.pupilCode), title,
            before: Day.range.contains(first - 1) ? address(nil, month.previous, part) : nil, visit.tr("Previous month"),
            after: month.last < today ? address(nil, month.next, part) : nil, visit.tr("Next month"))
        weekdays = visit.shortWeekdays.enumerated().map { Weekday(short: $1, name: visit.format.weekday(first.monday + $0)) }
        weeks = stride(from: first.monday, through: month.last, by: 7).map { monday in
            Week(
                cells: (monday...(monday + 6)).map { day in
                    guard month.contains(day) else { return Cell() }
                    var cell = Self.cell(day, times[day], learningDays[day], for: visit)
                    cell.address = times[day].map { _ in address(monday, month, "week-\(child.id.text)") }
                    return cell
                })
        }
    }

    private static func cell(_ day: Day, _ time: TimeAtSchool?, _ learning: LearningDay?, for visit: Visit) -> Cell {
        let isSchoolDay: Bool = learning?.isSchoolDay ?? false
        var cell = Cell(number: "\(day.day)", isOff: !isSchoolDay, isToday: day == visit.today)
        if let time {
            let hours = time.minutes == 0 ? "" : "\(time.minutes / 60):\(time.minutes % 60 < 10 ? "0" : "")\(time.minutes % 60)"
            let sign = hours + (time.isIncomplete ? "?" : time.isRunning ? "…" : "")
            (cell.isIncomplete, cell.sign) = (time.isIncomplete, sign.isEmpty ? "0:00" : sign)
            let words = [visit.duration(time.minutes, isAtLeast: time.isIncomplete), visit.note(on: time) ?? ""].filter { !$0.isEmpty }
            cell.said = words.isEmpty ? visit.tr("%@ h %@ min", 0, 0) : words.joined(separator: ", ")
        } else if !isSchoolDay {
            cell.said = visit.tr("no lessons")
        } else if let reason = learning.flatMap(visit.reasonToStayHome(on:)) {
            (cell.sign, cell.said) = (visit.tr("at home"), reason)
        } else if day < visit.today {
            (cell.sign, cell.said) = ("—", visit.tr("no gate records"))
        }
        return cell
    }
}

extension Visit {
    /// Formats minutes as «6 ч 5 мин»; empty for zero.
    func duration(_ minutes: Int, isAtLeast: Bool = false) -> String {
        guard minutes > 0 else { return "" }
        let text = tr("%@ h %@ min", minutes / 60, minutes % 60)
        return isAtLeast ? tr("at least %@", text) : text
    }

    /// Returns why a day's time is incomplete: a missing entry or exit, or a stay still going on; else nil.
    func note(on time: TimeAtSchool) -> String? {
        if time.lacksEntry, time.lacksExit { return tr("an entry and an exit are missing") }
        if time.lacksEntry { return tr("an entry is missing") }
        if time.lacksExit { return tr("an exit is missing") }
        if time.lacksTime { return tr("the time of a passage is unknown") }
        return time.isRunning ? tr("still at school") : nil
    }
}

extension Visit {
    /// From Monday to Sunday.
    var shortWeekdays: [String] { (1...7).map { String(format.shortWeekday($0).capitalized.prefix(2)) } }
}
