import Spreadsheet
import Web

/// The absences of some pupils together, beside the total number of lessons that they should have attended.
struct AttendanceTally: Sendable, Equatable {
    var missed = AbsenceCount()
    var due = 0

    /// The share of missed lessons in hundredths of a per cent; nil where there were no lessons.
    var missedShare: Int? { due == 0 ? nil : (min(missed.lessons, due) * 20000 + due) / (2 * due) }

    var attendedShare: Int? { missedShare.map { 10000 - $0 } }

    static func + (left: AttendanceTally, right: AttendanceTally) -> AttendanceTally {
        AttendanceTally(missed: left.missed + right.missed, due: left.due + right.due)
    }
}

/// A column of AB-4; the raw value names its list in an address.
enum AbsenceMeasure: String, CaseIterable, Sendable {
    case days
    case illDays = "ill-days"
    case lessons
    case illLessons = "ill-lessons"
    case valid
    case notValid = "not-valid"
    case open
    case late

    func value(_ count: AbsenceCount) -> Int {
        switch self {
        case .days: count.days
        case .illDays: count.illDays
        case .lessons: count.lessons
        case .illLessons: count.illLessons
        case .valid: count.excused - count.illLessons
        case .notValid: count.withoutReason
        case .open: count.open
        case .late: count.late
        }
    }

    func column(_ visit: Visit) -> TableColumn {
        let days = visit.tr("Days")
        let lessons = visit.tr("Lessons")
        return switch self {
        case .days: TableColumn(visit.tr("all missed"), .figure, group: days)
        case .illDays: TableColumn(visit.tr("of them ill"), .figure, group: days)
        case .lessons: TableColumn(visit.tr("all missed"), .figure, group: lessons)
        case .illLessons: TableColumn(visit.tr("of them ill"), .figure, group: lessons)
        case .valid: TableColumn(visit.tr("another valid reason"), .figure, group: lessons)
        case .notValid: TableColumn(visit.tr("without a valid reason"), .figure, group: lessons)
        case .open: TableColumn(visit.tr("reason not known"), .figure, group: lessons)
        case .late: TableColumn(visit.tr("Late"), .figure)
        }
    }

    /// Returns the measure's full title, for use outside a table's grouped columns.
    func title(_ visit: Visit) -> String {
        switch self {
        case .days: visit.tr("Missed days")
        case .illDays: visit.tr("Days missed through illness")
        case .lessons: visit.tr("Missed lessons")
        case .illLessons: visit.tr("Lessons missed through illness")
        case .valid: visit.tr("Lessons missed for another valid reason")
        case .notValid: visit.tr("Lessons missed without a valid reason")
        case .open: visit.tr("Missed lessons whose reason is not known")
        case .late: visit.tr("Late")
        }
    }
}
