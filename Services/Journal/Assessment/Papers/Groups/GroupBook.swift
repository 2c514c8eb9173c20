import Directory
import Foundation
import Kernel
import Paper
import Postgres
import Web

/// The printed journal of a club, a course or another group with a journal of its own (AF-2).
enum GroupBook {
    /// Returns the journal: a year as a book, a period as loose sheets, and one pupil's lessons by month.
    static func paper(_ shown: GroupPeriod, _ visit: Visit, in tx: borrowing Transaction) throws -> Paper {
        let head: PaperHead = try PaperHead(school: shown.timetable.school, schoolClass: nil, shown.period, of: shown.parts, visit, in: tx)
        let title: String = Self.title(of: shown, visit)
        if shown.group.purpose == .individual, let pupil = try GroupPeople.learners(of: [shown.group.id], in: tx).first?.personID {
            let journal: HomeJournal = try HomeJournal(of: pupil, in: [shown.wholeYear], shown, visit, in: tx)
            let name: String = try Directory.child(pupil, in: tx)?.listedName ?? ""
            return head.paper("\(title): \(name), \(shown.group.subject)", journal.parts(), visit)
        }
        let subjects: [TaughtSubject] = try TaughtSubject.all(of: shown, in: tx)
        let entries: BookEntries = try BookEntries(subjects, shown, only: nil, in: tx)
        return ClassBook.spreads(
            subjects.map { SubjectSpreads(subject: $0, entries: entries, shown: shown, visit: visit) }, "\(title): \(shown.group.title)",
            head, visit)
    }

    /// Counts the past meetings that have no entry or no topic. A group without pupils does not meet.
    static func countGaps(_ shown: GroupPeriod, in tx: borrowing Transaction) throws -> Int {
        let roll: Roll = try Roll(ofClub: shown.group.id, in: tx)
        return try TaughtSubject.all(of: shown, in: tx).reduce(0) { count, subject in
            let missing: Int = subject.unwritten.count { !roll.pupils(from: $0.day, to: $0.day).isEmpty }
            return count + missing + subject.written.count { shown.group.purpose.needsTopics && $0.topic == nil }
        }
    }

    private static func title(of shown: GroupPeriod, _ visit: Visit) -> String {
        switch shown.group.purpose {
        case .individual: visit.tr("Journal of individual tuition")
        case .extracurricular where shown.isOwnSubject: visit.tr("Journal of a study group")
        case .extracurricular: visit.tr("Journal of extracurricular activities")
        case .club: visit.tr("Journal of supplementary education")
        case .extendedDay: visit.tr("Journal of the extended-day group")
        }
    }
}
