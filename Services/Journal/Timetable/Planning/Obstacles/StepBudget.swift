/// The work that a search for obstacles may still do. It counts steps and not seconds, so one week always gets one answer.
final class StepBudget {
    private var left: Int

    var isSpent: Bool { left <= 0 }

    init(steps: Int = 10_000_000) { left = steps }

    func spend(_ steps: Int) { left -= steps }
}
