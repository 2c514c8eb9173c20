import Foundation
import Kernel

extension ChildRecord {
    /// The pupil's name, distinguished from namesakes in the list that he was read with.
    ///
    /// It is his pupil code where his name is not known. Families see `name.listed` of other people's children.
    public var listedName: String { name?.listed(with: distinction) ?? pupilCode }
}

extension PersonRecord {
    /// The person's name, distinguished from namesakes in the list that he was read with.
    public var listedName: String { name.listed(with: distinction) }
}

extension [ChildRecord] {
    /// Returns these pupils with `distinction` set for the namesakes among them.
    ///
    /// - Parameter byClass: whether only classmates count as namesakes, because the list is shown class by class.
    public func labelled(byClass: Bool = false) -> [ChildRecord] {
        guard count > 1 || first?.distinction != nil else { return self }
        let labels = Dictionary(grouping: self) { byClass ? $0.classID : nil }.mapValues { pupils in
            NameLabels(
                pupils.compactMap { pupil in
                    pupil.name.map { NameLabels.Person(pupil.id, $0, className: pupil.className) }
                })
        }
        return map { pupil in
            var pupil = pupil
            pupil.distinction = labels[byClass ? pupil.classID : nil]?.distinction(of: pupil.id)
            return pupil
        }
    }
}

extension [PersonRecord] {
    /// Returns these people with `distinction` set for the namesakes among them.
    func labelled() -> [PersonRecord] {
        guard count > 1 else { return self }
        let labels = NameLabels(map { NameLabels.Person($0.id, $0.name) })
        return map { person in
            var person = person
            person.distinction = labels.distinction(of: person.id)
            return person
        }
    }
}
