import Events
import Foundation
import Kernel
import Web

/// One of the nine steps: how it stands, and where it is done.
struct YearStep: Encodable, Sendable {
    let title: String
    /// The URL of the step's page; nil if the step is another role's or cannot be done now.
    let address: String?
    let sentence: String
    var isDone = false
    /// Whether the step needs the user's attention.
    var isOpen = false

    static func all(of desk: YearDesk, isJournalDone: Bool, _ visit: Visit) -> [YearStep] {
        let change = desk.change
        let school = desk.school
        let isApplied = change.state == .applied
        let isProposed: Bool = change.state == .scheduled || isApplied && isJournalDone
        let groups = YearStep(
            title: visit.tr("Groups, teachers, timetable"),
            address: isProposed ? Routes.address("/journal/schools/{school}/new-year", school) : nil,
            sentence: isProposed
                ? visit.tr("The journal has proposed groups, teachers and plans: check them.")
                : visit.tr("The journal proposes them once the change is scheduled."),
            isOpen: isProposed && change.results?.hasNewMarks != true)
        let isArchived = change.results?.isArchived == true
        let archive = YearStep(
            title: visit.tr("Archive of the year"),
            address: visit.sections.contains("periods") ? Routes.address("/journal/schools/{school}/archive", school) : nil,
            sentence: isArchived
                ? visit.tr("The year's journals are stored.") : visit.tr("The journals are stored once the year is closed."),
            isDone: isArchived)
        let common: [YearStep] = [classes(desk, visit)] + pupils(desk, visit) + [applying(desk, visit), groups]
        return visit.mentionsMarks ? [results(desk, visit)] + common + [archive] : common
    }

    private static func results(_ desk: YearDesk, _ visit: Visit) -> YearStep {
        let results = desk.change.results
        let isHead = visit.sections.contains("periods")
        let missing = results?.standings.count { $0.missingResults > 0 } ?? 0
        var sentences: [String] = []
        if let results {
            let grades = results.openGrades.sorted().map(String.init).joined(separator: ", ")
            sentences = [
                grades.isEmpty ? visit.tr("The year is closed in all grades.") : visit.tr("The year is not closed in grades %@.", grades)
            ]
            if missing > 0 { sentences.append(visit.tr("Pupils who lack a result: %@.", missing)) }
            if !grades.isEmpty, !isHead { sentences.append(visit.tr("The deputy head closes it.")) }
        } else {
            sentences = [
                desk.change.isBegun
                    ? visit.tr("The journal has not answered yet.") : visit.tr("The journal tells this once you have begun.")
            ]
        }
        let isDone = results?.openGrades.isEmpty == true && missing == 0
        return YearStep(
            title: visit.tr("Results of the year"), address: isHead ? "/journal/periods" : nil, sentence: sentences.joined(separator: " "),
            isDone: isDone, isOpen: results != nil && !isDone)
    }

    private static func classes(_ desk: YearDesk, _ visit: Visit) -> YearStep {
        let results = desk.change.results
        let unled = desk.classesWithoutTeacher
        var sentences = [visit.tr("Classes in the new year: %@.", desk.tally?.classes.count { $0.after > 0 } ?? 0)]
        var address = Routes.address("/identity/schools/{school}/year-change/classes", desk.school)
        if !unled.isEmpty, desk.plan == nil {
            // The plan can no longer be edited: a class teacher is appointed as on any other day.
            sentences.append(visit.tr("Without a class teacher: %@.", unled.map(\.compact).joined(separator: ", ")))
            if visit.sections.contains("staff") { address = "/identity/staff" }
        } else if !unled.isEmpty {
            sentences.append(visit.tr("Classes without a class teacher: %@.", unled.count))
        }
        let sharing: [String] = desk.plan?.sharingClasses.map(\.compact) ?? []
        if !sharing.isEmpty {
            sentences.append(visit.tr("Classes that share a class teacher: %@.", sharing.joined(separator: ", ")))
        }
        if let first = results?.nextFirstDay {
            sentences.append(visit.tr("Lessons begin on %@.", visit.format.date(first, thisYear: 0)))
        } else if results != nil {
            sentences.append(visit.tr("The new year's terms are not entered."))
        }
        let isDone = unled.isEmpty && sharing.isEmpty && results?.nextFirstDay != nil
        return YearStep(
            title: visit.tr("Next year's calendar and classes"), address: address,
            sentence: sentences.joined(separator: " "), isDone: isDone, isOpen: results != nil && !isDone)
    }

    /// Steps 3 to 6.
    private static func pupils(_ desk: YearDesk, _ visit: Visit) -> [YearStep] {
        let school = desk.school
        let isApplied = desk.plan == nil
        let isConfirmed = isApplied || desk.change.state == .scheduled
        func sentence(_ counts: (YearTally) -> [(label: String, count: Int)], or nobody: String) -> String {
            let text = desk.tally.map { visit.counts(counts($0)) } ?? ""
            return text.isEmpty ? nobody : text.prefix(1).uppercased() + text.dropFirst() + "."
        }
        let sums = desk.tally.map { visit.tr("Pupils before the change: %@, after it: %@.", $0.before, $0.after) } ?? ""
        return [
            YearStep(
                title: visit.tr("A decision for every pupil"),
                address: isApplied ? nil : Routes.address("/identity/schools/{school}/year-change/pupils", school),
                sentence: sentence(visit.staying, or: visit.tr("Nobody stays.")), isDone: isConfirmed),
            YearStep(
                title: visit.tr("Graduates and leavers"),
                address: isApplied ? nil : Routes.address("/identity/schools/{school}/year-change/pupils", school, fragment: "leavers"),
                sentence: sentence(visit.going, or: visit.tr("Nobody leaves.")), isDone: isConfirmed),
            YearStep(
                title: visit.tr("Newcomers"), address: Routes.address("/identity/schools/{school}/year-change/newcomers", school),
                sentence: sentence(visit.coming, or: visit.tr("Nobody is entered.")), isDone: isConfirmed),
            YearStep(
                title: visit.tr("Preview of the change"), address: Routes.address("/identity/schools/{school}/year-change/preview", school),
                sentence: sums, isDone: isConfirmed),
        ]
    }

    private static func applying(_ desk: YearDesk, _ visit: Visit) -> YearStep {
        let change = desk.change
        let day = visit.format.date(change.expectedDay, thisYear: 0)
        let sentence =
            switch change.state {
            case .applied: visit.tr("Applied from %@.", day)
            case .scheduled: visit.tr("Scheduled for %@.", day)
            case .prepared, .undone: visit.season(of: change)
            }
        return YearStep(
            title: visit.tr("Orders and the day of the change"),
            address: desk.plan == nil
                ? nil : Routes.address("/identity/schools/{school}/year-change/preview", desk.school, fragment: "applying"),
            sentence: sentence, isDone: change.state == .applied || change.state == .scheduled)
    }
}

extension Visit {
    /// When a change can take effect.
    func season(of change: YearChange) -> String {
        let first = format.date(change.season.lowerBound, thisYear: 0)
        let last = format.date(change.season.upperBound, thisYear: 0)
        return change.season.contains(today)
            ? tr("It can be applied today, or scheduled for a day until %@.", last)
            : tr("It can be applied from %@. Its day can be set ahead.", first)
    }
}
