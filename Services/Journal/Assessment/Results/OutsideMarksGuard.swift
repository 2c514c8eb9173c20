import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// Closes the routes of marks and homework for a school that keeps them in another system (BS-2).
///
/// A person reads where the marks are, a fragment is empty, and a form or a program gets status 409.
package struct OutsideMarksGuard: Sendable {
    /// How the school of a route's marks is found.
    enum Rule: Sendable, CaseIterable {
        /// The route is about one record, class, group, school or child, or else about the reader's workplaces.
        case subject
        /// The same for a part of another page.
        case fragment
        /// The child's schools during the period that the query names.
        case period
        /// All schools that the child has attended.
        case anyStay
        /// The handler throws ``OutsideMarks`` itself.
        case handler

        /// The routes' paths after the service's prefix. One that ends with `*` stands for all that begin so.
        var paths: [String] {
            switch self {
            case .subject: Self.ofGroups.flatMap { ["classes/{class}/" + $0, "groups/{group}/" + $0] } + Self.ofSubjects
            case .fragment: ["children/{child}/statistics/short", "schools/{school}/closed-periods/part"]
            case .period:
                ["", ".pdf", ".xlsx", "/homework", "/missed", "/control-works"].map { "children/{child}/results" + $0 }
            case .anyStay: ["children/{child}/results/all-years", "children/{child}/marks"]
            case .handler:
                [
                    "reports/own*", "classes/{class}/reports*", "schools/{school}/reports*", "tests", "children/{child}/leaving/marks.pdf",
                    "schools/{school}/leavers/{pupil}/marks.pdf",
                ]
            }
        }

        private static let ofGroups: [String] = ["gradebook", "lessons/*", "register*", "results", "control-works*", "releases*"]
        private static let ofSubjects: [String] =
            [
                "lessons/*", "groups/{group}/plan*", "groups/{group}/journal*", "plans", "periods", "reminder", "report", "report.xlsx",
                "reviews*", "assignments/*", "quizzes*", "quiz-results/*", "tests/*", "attempts/*",
            ]
            + ["papers", "book.pdf", "report", "report.xlsx", "report-cards.pdf", "pupils/{pupil}/journal*", "teachers*"]
            .map { "classes/{class}/" + $0 }
            + ["statistics", "written-marks", "earlier-marks", "homework/*", "extra-homework/*", "assignments/*"]
            .map { "children/{child}/" + $0 }
            + [
                "archive*", "assessment-rules", "closings*", "openings", "debts*", "failing", "gradebooks", "teachers",
                "teachers/reminders",
                "homework-limit", "mark-lists*", "report-copies/*", "subjects", "submissions", "groups/{group}/journal*",
            ].map { "schools/{school}/" + $0 }

        static func of(_ route: String) -> Rule? {
            let path: Substring = route.dropFirst().drop { $0 != "/" }.dropFirst()
            return allCases.first { rule in
                rule.paths.contains { $0.hasSuffix("*") ? path.hasPrefix($0.dropLast()) : path == $0 }
            }
        }
    }

    private let database: Database

    /// Guards the routes that a book has so far.
    package static func apply(to book: inout RouteBook, _ database: Database) {
        let guarding: OutsideMarksGuard = OutsideMarksGuard(database: database)
        book.wrapHandlers { path, handler in
            guard let rule = Rule.of(path) else { return handler }
            return { visit in
                do {
                    try await guarding.check(visit, by: rule)
                    return try await handler(visit)
                } catch let outside as OutsideMarks {
                    return try answer(outside, by: rule, visit)
                }
            }
        }
    }

    private static func answer(_ outside: OutsideMarks, by rule: Rule, _ visit: Visit) throws -> Answer {
        if visit.wantsJSON { throw Problem(.conflict, "Marks are kept in another system", detail: outside.sentence(visit)) }
        if rule == .fragment { return .bytes(Data(), type: "text/html; charset=utf-8") }
        let isForm: Bool = visit.method != .get && visit.method != .head
        return .page(OutsideMarksPage(outside, isRefused: isForm, visit), isForm ? .conflict : .ok)
    }

    /// Throws ``OutsideMarks`` if the request is about hidden marks. A reader whose schools all keep theirs costs no read.
    private func check(_ visit: Visit, by rule: Rule) async throws {
        guard rule != .handler, visit.schools.contains(where: { !$0.keepsMarks }) || Self.mayBeOfFormerSchool(visit) else { return }
        let outside: OutsideMarks? = try await database.read { tx -> OutsideMarks? in
            guard rule == .period || rule == .anyStay else { return try Self.school(of: visit, in: tx).map(OutsideMarks.init) }
            guard let child = try Directory.child(try visit.uuid("child"), in: tx),
                let schools = try SchoolsWithMarks(of: child, visit, in: tx)
            else { return nil }
            guard rule == .period else { return schools.stays.isEmpty ? OutsideMarks(schools.present) : nil }
            let shown: ChildPeriod = try ChildPeriod(of: child.id, key: visit.query(PeriodSwitch.input), today: visit.today, in: tx)
            guard !schools.hasMarks(in: shown.period) else { return nil }
            var refusal: OutsideMarks = OutsideMarks(schools.present)
            let last: StudyPeriods.Period? = shown.periods.all.last { !$0.isYear && schools.hasMarks(in: $0) }
            refusal.earlier =
                schools.stays.isEmpty ? nil : (last == nil ? ResultTab.allYears : .card).address(of: child.id, period: last?.key)
            return refusal
        }
        if let outside { throw outside }
    }

    /// Whether a parent asks about a child whom her token does not name. He may have left, and his school is then not among hers.
    private static func mayBeOfFormerSchool(_ visit: Visit) -> Bool {
        guard case .child(let id) = visit.subject else { return false }
        return !visit.viewer.children.isEmpty && !visit.viewer.children.contains { $0.id == id }
    }

    private static func school(of visit: Visit, in tx: borrowing Transaction) throws -> SchoolRecord? {
        if let group: UUID = try (try? visit.uuid("group")) ?? group(ofRecordIn: visit, in: tx) {
            return try OutsideMarks.school(ofGroup: group, visit, in: tx)
        }
        switch visit.subject {
        case .schoolClass(let id), .group(let id, _): return try OutsideMarks.school(ofGroup: id, visit, in: tx)
        case .school(let id): return try OutsideMarks.school(id, visit, in: tx)
        case .child(let id):
            guard let child = try Directory.child(id, in: tx) else { return nil }
            return try OutsideMarks.school(child.schoolID, visit, in: tx)
        case .oneself, .anySchool: return try OutsideMarks.workplace(visit, in: tx)
        }
    }

    /// Returns the class or group of the lesson, homework or test that a path names.
    private static func group(ofRecordIn visit: Visit, in tx: borrowing Transaction) throws -> UUID? {
        let names: [String] = ["lesson", "task", "assignment", "assigned", "attempt"]
        guard let id: UUID = names.compactMap({ try? visit.uuid($0) }).first else { return nil }
        return try tx.first(
            """
            select class_id from lesson where id = \(id)
            union all select class_id from homework_task where id = \(id)
            union all select group_id from lesson_change where held_id = \(id)
            union all select group_id from assigned_quiz where id in (\(id), (select assigned_id from quiz_attempt where id = \(id)))
            limit 1
            """, as: UUID.self)
    }
}
