import Directory
import Foundation
import Kernel
import Postgres

/// The pupils whom a school's gate knows on a day: its own, and those who began the day there before an order moved them.
enum Attending {
    /// Returns the school's pupils by class and surname, each in the class in which he began the day.
    ///
    /// Newcomers who have no class yet are included.
    static func pupils(at school: UUID, on day: Day, in tx: borrowing Transaction) throws -> [ChildRecord] {
        let own: [ChildRecord] = try Directory.pupils(ofSchool: school, in: tx)
        guard try !moved(from: school, on: day, in: tx).isEmpty else { return own }
        let attending: [ChildRecord] = try Directory.attending(school, on: day, in: tx)
        let known: Set<UUID> = Set(attending.map(\.id))
        return attending + own.filter { !known.contains($0.id) }
    }

    /// Returns the pupils who began a day at a school, and whom an order of that day has moved.
    static func moved(from school: UUID, on day: Day, in tx: borrowing Transaction) throws -> [UUID] {
        try Directory.moves(at: school, on: day, in: tx).map(\.pupilID)
    }

    /// Returns those of the moved pupils who had left the school earlier. The gate lets them through, but nobody expects them.
    static func leftEarlier(_ school: UUID, than day: Day, in tx: borrowing Transaction) throws -> Set<UUID> {
        Set(try Directory.moves(at: school, on: day, in: tx).filter { $0.finishing(at: school)?.move == .earlierDeparture }.map(\.pupilID))
    }

    /// Returns the SQL query for the `person_id` of those of these pupils who began a day at another school and not at this one.
    ///
    /// Only that school's gate proves it: an order may be entered late, when the pupil is already sitting in his new school.
    static func begunElsewhere(_ pupils: [UUID], than school: UUID, on day: Day) -> SQL {
        """
        select b.person_id from \(Directory.places(of: "any(\(pupils))", on: "\(day)")) b where b.is_finishing
        group by b.person_id having bool_and(b.school_id <> \(school)) and bool_or(exists (
            select from passage seen where seen.person_id = b.person_id and seen.day = \(day) and seen.school_id = b.school_id offset 0))
        """
    }

    /// Returns these children in their order, each with the school and class in which he began a day.
    static func asBegun(_ children: [ChildRecord], on day: Day, in tx: borrowing Transaction) throws -> [ChildRecord] {
        let moves: [DayPlaces] = try Directory.moves(of: children.map(\.id), during: DayRange(day), in: tx)
        var result: [ChildRecord] = []
        for child in children {
            let school: UUID? = moves.first { $0.pupilID == child.id }?.finishing.first?.place.schoolID
            result.append(try school.flatMap { try Directory.attending($0, among: [child.id], on: day, in: tx).first } ?? child)
        }
        return result
    }
}
