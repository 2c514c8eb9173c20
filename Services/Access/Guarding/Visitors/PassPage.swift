import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A visitor's pass: a number to say at the door, and the same as a picture for the guard's reader. To print or to send.
struct PassPage: Page {
    static let template = "visitors/pass"
    let title: String
    let section = "visitors"
    let back: String
    let school: String
    let name: String
    let when: String
    let purpose: String?
    let host: String?
    let number: String
    let side: String
    let picture: String
}

extension PassPage {
    init(for visit: Visit, _ database: Database) async throws {
        let id = try visit.uuid("visitor")
        let viewer = visit.viewer
        let today = visit.today
        let read = try await database.read { tx -> (visitor: Visitor, school: String, host: PersonName?) in
            guard let visitor = try Visitor.visitor(id, on: today, in: tx), try visitor.concerns(viewer, in: tx), !visitor.isCancelled
            else { throw Problem.notFound }
            visit.shows(school: visitor.schoolID)
            let host = try visitor.facts.host.flatMap { try Directory.person($0, in: tx)?.name }
            return (visitor, try Directory.school(visitor.schoolID, in: tx)?.name ?? "", host)
        }
        // Digits alone: a reader types them for the guard.
        let drawing = try QRCode(read.visitor.number)
        title = visit.tr("Pass of a visitor")
        back = OwnVisitorsPage.address
        school = read.school
        name = read.visitor.facts.name
        when = visit.days(of: read.visitor.facts)
        purpose = read.visitor.facts.purpose.isEmpty ? nil : read.visitor.facts.purpose
        host = read.host?.full
        number = read.visitor.number
        side = "\(drawing.side)"
        picture = drawing.path
    }
}
