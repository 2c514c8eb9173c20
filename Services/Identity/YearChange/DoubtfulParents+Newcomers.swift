extension DoubtfulParents {
    init(about newcomers: [ExpectedPupil]) {
        var children: [String: Child] = [:]
        for pupil in newcomers {
            guard let number = pupil.number else { continue }
            let parents = pupil.adults.map { RosterPerson(number: $0.number, name: $0.name, gender: $0.gender) }
            children[number] = Child(name: pupil.name, className: pupil.className, parents: parents)
        }
        self.init(children: children, hasUnnumbered: newcomers.contains { $0.number == nil })
    }
}
