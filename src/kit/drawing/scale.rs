//! Axis ticks.

use netsplit_words::{self as words, Lang};

/// The label of a tick on a time axis, with just enough digits to differ from the next.
pub fn mark_text(lang: Lang, at_us: f64, step_us: f64) -> String {
    let in_tenths = step_us >= 1e5 && at_us < 1e8;
    match at_us as u64 {
        0 => "0".to_owned(),
        at if in_tenths || step_us >= 1e6 => words::duration(lang, at),
        at => words::time(lang, at),
    }
}

/// The least of 1, 2, 5 times a power of ten that is not below this.
pub fn nice_step(least: f64) -> f64 {
    let powers = std::iter::successors(Some(1.0_f64), |power| Some(power * 10.0));
    let power = powers.take_while(|power| power.is_finite() && *power <= least).last().unwrap_or(1.0);
    let factor = [1.0, 2.0, 5.0, 10.0].into_iter().find(|factor| factor * power >= least);
    factor.unwrap_or(10.0) * power
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steps_of_the_axis_are_round() {
        assert_eq!([1.0, 3.0, 700.0, 5_000.0, 5_001.0].map(nice_step), [1.0, 5.0, 1_000.0, 5_000.0, 10_000.0]);
    }

    #[test]
    fn adjacent_ticks_have_different_labels() {
        for step in [1_000.0, 2_000.0, 50_000.0, 100_000.0, 500_000.0, 1e6, 5e6] {
            for from in [0.0_f64, 950_000.0, 1e7, 99e6, 3e8] {
                let marks =
                    (0..20).map(|n| mark_text(Lang::En, ((from / step).floor() + f64::from(n)) * step, step)).collect::<Vec<_>>();
                assert!(marks.windows(2).all(|two| two[0] != two[1]), "{step} {marks:?}");
            }
        }
        assert_eq!([0.0, 5e6, 1.5e6].map(|at| mark_text(Lang::En, at, 5e5)), ["0", "5 s", "1.5 s"]);
    }
}
