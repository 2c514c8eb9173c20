import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres

extension WebHost {
    /// The decision about a request, with what the frame of its page needs.
    struct Found: Sendable {
        let subject: Subject
        let zone: SchoolZone
        /// The reader's own.
        let schools: [SchoolRecord]
        /// Nil if the address names no subject.
        let judged: Directory.Judgement?

        var decision: Decision { judged?.decision ?? .notFound }
    }

    /// The one decision. It is made again if it shows that the cached schools on which it rests may be outdated.
    func decide(_ permission: Permission, _ about: RouteSubject, _ visit: Visit) async throws -> Found {
        let found: Found = try await decideWithCache(permission, about, visit)
        let isOutdated: Bool = found.judged.map { schools.forgetIfOutdated(by: $0, of: visit.viewer) } ?? false
        return isOutdated ? try await decideWithCache(permission, about, visit) : found
    }

    /// A decision with what the page's frame needs, in one read; in one statement when the frame is remembered.
    private func decideWithCache(_ permission: Permission, _ about: RouteSubject, _ visit: Visit) async throws -> Found {
        if let subject = try? Self.subject(about, visit),
            let (own, zone) = schools.kept(for: visit.viewer, about: subject, at: visit.now)
        {
            let judged = try await Directory.judge(
                visit.viewer, permission, about: subject, on: zone.day(of: visit.now), in: database)
            return Found(subject: subject, zone: zone, schools: own, judged: judged)
        }
        let schools = schools
        return try await database.read { transaction in
            let own = try schools.schools(of: visit.viewer, at: visit.now, in: transaction)
            let subject: Subject
            do {
                if let named = try Self.subject(about, visit) {
                    subject = named
                } else {
                    guard case .resolved(let find) = about, let found = try find(visit, transaction) else { throw Problem.notFound }
                    subject = found
                }
            } catch let problem as Problem where problem.status == .notFound {
                return Found(subject: .oneself, zone: .moscow, schools: own, judged: nil)
            }
            let zone = try schools.zone(of: subject, for: visit.viewer, at: visit.now, in: transaction)
            let judged = try Directory.judge(
                visit.viewer, permission, about: subject, on: zone.day(of: visit.now), in: transaction)
            return Found(subject: subject, zone: zone, schools: own, judged: judged)
        }
    }

    /// Whom a route is about, as far as its address says; nil where only the service knows.
    private static func subject(_ about: RouteSubject, _ visit: Visit) throws -> Subject? {
        switch about {
        case .child(let parameter): .child(try visit.uuid(parameter))
        case .schoolClass(let parameter): .schoolClass(try visit.uuid(parameter))
        case .group(let parameter): .group(try visit.uuid(parameter))
        case .school(let parameter): .school(try visit.uuid(parameter))
        case .oneself: .oneself
        case .anySchool: .anySchool
        case .resolved: nil
        }
    }
}
