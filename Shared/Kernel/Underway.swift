/// What a task is working on, for the log of a process that traps in it.
public enum Underway {
    /// `GET /journal/children/{child}/diary`, `notifier.journal journal.mark.changed.v1`: a route or a kind of message, never a value.
    @TaskLocal public static var work: String?

    /// Returns the name of a step, prefixed with the task's current work if there is any.
    public static func within(_ piece: String) -> String { work.map { "\($0) > \(piece)" } ?? piece }
}
