import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The roll calls that are running at the viewer's workplaces, as a fragment for the first page of every member of staff.
struct RunningRollCalls: Page {
    struct Line: Encodable, Sendable, Equatable {
        let text: String
        /// The URL of the roll call; nil for a viewer who is only ticked in it.
        let address: String?
    }

    static let template: String = "roll-call/running"
    let title: String
    let section: String = ""
    let calls: [Line]
    /// The school whose roll this device should keep from now on; nil unless the viewer is signed in on her own phone.
    let keptSchool: UUID?
}

extension RunningRollCalls {
    init(for visit: Visit, _ database: Database) async throws {
        title = visit.tr("Roll call")
        // No other session of a member of staff lasts as long as a day.
        let isOwnPhone: Bool = visit.sessionEnds.map { $0 > visit.now + 86_400 } ?? false
        (calls, keptSchool) = try await database.read { tx -> ([Line], UUID?) in
            let roles: [RoleHeld] = try Directory.roles(of: visit.viewer.personID, in: tx)
            let ticking: [UUID] = roles.filter { Permission.callRoll.roles[$0.role] != nil }.map(\.schoolID).sorted()
            let kept: UUID? = isOwnPhone ? ticking.first(where: visit.viewer.isAt) ?? ticking.first : nil
            let workplaces: Set<UUID> = Set(roles.map(\.schoolID))
            let alarmed: [UUID] = try tx.rows(
                """
                select distinct school_id from roll_call_start
                where school_id = any(\(Array(workplaces))) and ended_at is null
                    and greatest(began_at, alternative_began_at) > \(visit.now - RollCall.longest)
                """, as: UUID.self)
            guard !alarmed.isEmpty else { return ([], kept) }
            var lines: [Line] = []
            for school in try Directory.schools(alarmed, in: tx) {
                let mayTick: Bool = ticking.contains(school.id)
                for call in try RollCall.all(at: school.id, in: tx) where call.isRunning(at: visit.now) {
                    let since: String = call.running(at: school, for: visit)
                    let address: String = Routes.address("/access/roll-call", query: ["school": school.id, "building": call.building])
                    lines.append(Line(text: workplaces.count > 1 ? "\(school.name). \(since)" : since, address: mayTick ? address : nil))
                }
            }
            return (lines, kept)
        }
    }
}

extension RollCall {
    /// Returns the sentence that says since when it is running, and in which of several buildings.
    func running(at school: SchoolRecord, for visit: Visit) -> String {
        let since: String = visit.tr("A roll call has been running since %@", Format(visit.language, zone: school.zone).time(beganAt))
        return school.nameOfBuilding(building).map { "\(since): \($0)" } ?? since
    }
}
