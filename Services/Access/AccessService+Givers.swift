import Directory

extension AccessService {
    /// What becomes of the rows of Access's tables when the rights of the person who asked, gave or ordered end.
    static let givers: GiverBook = GiverBook([
        "leave_permission": .lapses("LeavePermission leaves it out."),
        "noted_absence": .lapses("Journal publishes the days that hold."),
        "alone_permission": .lapses("Afternoon leaves it out."),
        "visitor": .stands("The guard decides about each visitor at the door, and a visit gives no right to a child."),
        "library_loan visit fire_mode passage_correction roll_call_start roll_call_tick": .isDone,
    ])
}
