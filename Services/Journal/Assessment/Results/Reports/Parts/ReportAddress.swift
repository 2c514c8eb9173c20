import Foundation
import Kernel
import Paper
import Web

/// Whom a report is about. Each level has its own routes, and so its own rights.
package enum ReportLevel: Sendable, Equatable {
    package enum Kind: Sendable {
        case school, parallel, schoolClass, own
    }

    case school
    case parallel(Int)
    case schoolClass(UUID)
    /// The groups that the user teaches.
    case own

    var kind: Kind {
        switch self {
        case .school: .school
        case .parallel: .parallel
        case .schoolClass: .schoolClass
        case .own: .own
        }
    }
}

/// What of a report is shown: the list behind a figure, or a part of its rows. A filter only ever leaves rows out.
struct ReportFilter: Sendable, Equatable {
    var list: String?
    var stage: SchoolStage?
    var grade: Int?
    var schoolClass: UUID?
    var subject: String?
    var group: UUID?
    var teacher: UUID?
    var month: Day?
    var week: Day?
    var pupil: UUID?
}

/// The query of every page of reports.
struct ReportQuery: Inputs {
    let kind = Input.line("kind", maximumLength: 30)
    let school = Input.identifier("school")
    let grade = Input.whole("grade", in: 0...13)
    let chosen = ResultPartInputs()
    let list = Input.line("list", maximumLength: 30)
    let onlyStage = Input.whole("stage", in: 1...3)
    let onlyGrade = Input.whole("parallel", in: 0...13)
    let onlyClass = Input.identifier("class")
    let subject = Input.storedName("subject")
    let group = Input.identifier("group")
    let teacher = Input.identifier("teacher")
    let month = Input.day("month")
    let week = Input.day("week")
    let pupil = Input.identifier("pupil")

    /// Returns the parameters that a ``ReportScope`` reads at one kind of address.
    func ofScope(at door: ReportLevel.Kind) -> any Inputs {
        let common: any Inputs = chosen.and(list, onlyStage, onlyGrade, onlyClass, subject, group, teacher, month, week, pupil)
        switch door {
        case .school, .parallel: return common.and(grade)
        case .schoolClass: return common
        case .own: return common.and(school)
        }
    }

    func filter(_ visit: Visit) -> ReportFilter {
        ReportFilter(
            list: visit.query(list), stage: visit.query(onlyStage).flatMap(SchoolStage.init(rawValue:)),
            grade: visit.query(onlyGrade), schoolClass: visit.query(onlyClass), subject: visit.query(subject),
            group: visit.query(group), teacher: visit.query(teacher), month: visit.query(month), week: visit.query(week),
            pupil: visit.query(pupil))
    }
}

/// The address of the reports of one school, level and period, with an optional filter.
package struct ReportAddress: Sendable, Equatable {
    let school: UUID
    var level: ReportLevel
    /// The school year; nil for the current one.
    var year: Int?
    var part: ResultPart?
    var filter = ReportFilter()

    /// The address of the page that lists all reports.
    var hub: String {
        switch level {
        case .school, .parallel: Routes.address("/journal/schools/{school}/reports", school, query: query(nil))
        case .schoolClass(let id): Routes.address("/journal/classes/{class}/reports", id, query: query(nil))
        case .own: Routes.address("/journal/reports/own", query: query(nil))
        }
    }

    func page(_ report: any SchoolReport.Type) -> String {
        if let own = report.page(at: self) { return own }
        let query = query(report.key)
        return switch level {
        case .school, .parallel: Routes.address("/journal/schools/{school}/reports/view", school, query: query)
        case .schoolClass(let id): Routes.address("/journal/classes/{class}/reports/view", id, query: query)
        case .own: Routes.address("/journal/reports/own/view", query: query)
        }
    }

    func file(_ file: Paper.File, _ report: any SchoolReport.Type) -> String {
        let query = query(report.key)
        return switch (level, file) {
        case (.school, .pdf), (.parallel, .pdf): Routes.address("/journal/schools/{school}/reports/view.pdf", school, query: query)
        case (.school, .xlsx), (.parallel, .xlsx): Routes.address("/journal/schools/{school}/reports/view.xlsx", school, query: query)
        case (.schoolClass(let id), .pdf): Routes.address("/journal/classes/{class}/reports/view.pdf", id, query: query)
        case (.schoolClass(let id), .xlsx): Routes.address("/journal/classes/{class}/reports/view.xlsx", id, query: query)
        case (.own, .pdf): Routes.address("/journal/reports/own/view.pdf", query: query)
        case (.own, .xlsx): Routes.address("/journal/reports/own/view.xlsx", query: query)
        }
    }

    /// The query that ``ReportScope`` reads, also for a report's page of its own.
    func query(_ kind: String?) -> TeacherAddress.Query {
        let grade: Int? = if case .parallel(let grade) = level { grade } else { nil }
        let (named, teacher): (UUID?, UUID?) = level == .own ? (school, nil) : (nil, filter.teacher)
        return [
            "kind": kind, "school": named, "grade": grade, "year": year, "part": part?.key, "list": filter.list, "parallel": filter.grade,
            "class": filter.schoolClass, "subject": filter.subject, "group": filter.group, "teacher": teacher, "month": filter.month,
            "week": filter.week, "pupil": filter.pupil, "stage": filter.stage?.rawValue,
        ]
    }
}
