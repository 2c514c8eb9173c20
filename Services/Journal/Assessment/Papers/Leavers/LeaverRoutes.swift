import Directory
import Events
import Foundation
import HTTPTypes
import Paper
import Postgres
import Web

/// A leaver's papers, for the school that he leaves and for his family.
package struct LeaverRoutes: Sendable {
    let database: Database

    package init(database: Database) { self.database = database }

    package func add(to book: inout RouteBook) {
        // About the school, because staff reach no child who has left.
        let school = RouteSubject.school(parameter: "school")
        let child = RouteSubject.child(parameter: "child")
        book.page("/journal/schools/{school}/leavers/{pupil}", .keepOrders, about: school) { visit in
            try await database.read { try LeaverPage(Leaver.ofSchool(visit, in: $0), school: visit.uuid("school"), visit, in: $0) }
        }
        book.file("/journal/schools/{school}/leavers/{pupil}/marks.pdf", .keepOrders, about: school, holding: .names(.leaverMarks)) {
            try await statement($0, isFamily: false)
        }
        book.file("/journal/schools/{school}/leavers/{pupil}/study.pdf", .keepOrders, about: school, holding: .names(.studyCertificate)) {
            try await certificate($0, isFamily: false)
        }
        book.page("/journal/children/{child}/leaving", .seeMarks, about: child, inputs: Leaver.schoolInput) { visit in
            try await database.read { try LeaverPage(Leaver.ofFamily(visit, in: $0), school: nil, visit, in: $0) }
        }
        book.file(
            "/journal/children/{child}/leaving/marks.pdf", .seeMarks, about: child, holding: .names(.leaverMarks),
            inputs: Leaver.schoolInput
        ) {
            try await statement($0, isFamily: true)
        }
        book.file(
            "/journal/children/{child}/leaving/study.pdf", .seeMarks, about: child, holding: .names(.studyCertificate),
            inputs: Leaver.schoolInput
        ) {
            try await certificate($0, isFamily: true)
        }
    }

    private func papers(_ visit: Visit, isFamily: Bool) async throws -> LeaverPapers {
        try await database.read { tx in
            let leaver = isFamily ? try Leaver.ofFamily(visit, in: tx) : try Leaver.ofSchool(visit, in: tx)
            return try LeaverPapers(leaver, visit, in: tx)
        }
    }

    private func statement(_ visit: Visit, isFamily: Bool) async throws -> Answer {
        let papers = try await papers(visit, isFamily: isFamily)
        let school: UUID = papers.leaving.schoolID
        if let outside = try await database.read({ try OutsideMarks.school(school, visit, in: $0) }) { throw OutsideMarks(outside) }
        return try await papers.statement(visit).answer(named: papers.fileName(visit.tr("Statement of marks")), visit)
    }

    /// Responds with the certificate of study, which gets its number when school or family first prints it.
    private func certificate(_ visit: Visit, isFamily: Bool) async throws -> Answer {
        let papers = try await papers(visit, isFamily: isFamily)
        let issue = try await database.transaction { tx in
            try StudyCertificate.issue(
                to: papers.child.id, school: papers.leaving.schoolID, year: papers.parts.year.year, on: visit.today,
                isKept: visit.method != .head, in: tx)
        }
        let name: String = papers.fileName(visit.tr("Certificate of study No. %@", issue.number))
        return try await papers.certificate(issue, visit).answer(named: name, visit)
    }
}
